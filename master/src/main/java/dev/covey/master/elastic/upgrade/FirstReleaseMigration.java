package dev.covey.master.elastic.upgrade;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.projects.ComposeApplication;
import dev.covey.master.guests.placement.VolumeContact;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.MigrationMarker;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Converts the data of release 0.1.0 when a master becomes active on it, be it from a data directory, a backup, or a
 * cluster that has run 0.2 since. Each plan is one step that leaves less to do, so another master continues where this
 * one has stopped. The last step writes the {@link MigrationMarker}. Release 0.2 can read all that it writes.
 */
public record FirstReleaseMigration(StoreSealer seals) implements Controller {

    private static final String ALL = "all";

    /** Each volume adds a condition, and a plan may have 128. */
    private static final int MAX_ROWS = 50;

    private static final Duration NEXT_STEP = Duration.ofMillis(1);

    @Override
    public String name() {
        return "migration";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(FeatureLevel.ROW);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.rows(FeatureLevel.ROW),
                ControllerOutput.rows(DatabaseVersion.ROW),
                ControllerOutput.rows(MigrationMarker.ROW),
                ControllerOutput.sharedRows(VolumeContact.PREFIX),
                ControllerOutput.sharedRows(ProjectVersion.PREFIX),
                ControllerOutput.update(GuestKinds.VOLUME),
                ControllerOutput.creation(ElasticKinds.PROJECT),
                ControllerOutput.creation(CoreKinds.EVENT));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return MigrationMarker.isPending(resources.view()) ? List.of(ALL) : List.of();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        // A new cluster has no rows for a moment, and then gets its level together with them.
        if (!MigrationMarker.isPending(context.view())
                || context.untrackedResources().ownCluster().isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        // The migration never runs again, so it waits for the repair of a row that it cannot read.
        Resources resources = context.untrackedResources().complete();
        return raiseLevel(context)
                .or(() -> markVolumes(resources, context))
                .orElseGet(() -> convertApplications(resources, context))
                .withRequeueAfter(NEXT_STEP);
    }

    /** A master of 0.1.0 left the contacts with workers outdated, and a failover must not rely on them. */
    private static Optional<ReconcilePlan> raiseLevel(ReconcileContext context) {
        if (!FeatureLevel.isBelowOldest(context.view())) {
            return Optional.empty();
        }
        TransactionBuilder builder = context.newTransaction();
        List<StoreRow> contacts = context.view().list(VolumeContact.PREFIX);
        contacts.stream().limit(MAX_ROWS).forEach(row -> builder.delete(row.key()));
        if (contacts.size() <= MAX_ROWS) {
            FeatureLevel.oldest().addTo(builder);
        }
        return Optional.of(ReconcilePlan.of(builder, "raises the feature level"));
    }

    /**
     * Level 1 did not mark the volumes that were filled from a disk image. The volume of a machine needs no repair,
     * because it gets the mark when the machine gives it up.
     */
    private static Optional<ReconcilePlan> markVolumes(Resources resources, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> !volume.spec().origin().image().isEmpty()
                        && volume.spec().untrusted().isEmpty()
                        && volume.spec().instance().isEmpty())
                .limit(MAX_ROWS)
                .forEach(volume -> builder.update(volume, volume.spec().markedUntrusted()));
        return builder.isEmpty()
                ? Optional.empty()
                : Optional.of(ReconcilePlan.of(builder, "marks the volumes from disk images"));
    }

    /** Converts the next application, or else ends the migration with a warning for each that cannot be converted. */
    private ReconcilePlan convertApplications(Resources resources, ReconcileContext context) {
        TransactionBuilder last = context.newTransaction();
        for (ComposeApplication application : ComposeApplication.all(resources).toList()) {
            try {
                return convert(application, resources, context);
            } catch (ProblemException e) {
                String text =
                        "The services in network '%s' have not become a project, so a deploy of their Compose file starts new ones beside them. %s"
                                .formatted(application.name(), e.problem().message());
                String network = new Key(GuestKinds.NETWORK, application.parts().network()).toString();
                context.event(last, new EventSpec(EventSpec.Severity.WARNING, "project_not_converted", network, text));
            }
        }
        return ReconcilePlan.of(last.put(MigrationMarker.ROW, new MigrationMarker(context.time())), "is complete");
    }

    private ReconcilePlan convert(ComposeApplication application, Resources resources, ReconcileContext context) {
        String id = context.id("project " + application.name());
        TransactionBuilder builder = application.toProject(id, context.time(), resources, seals);
        context.event(
                builder,
                new EventSpec(
                        EventSpec.Severity.NOTICE,
                        "project_converted",
                        new Key(ElasticKinds.PROJECT, id).toString(),
                        "The Compose application '%s' of Covey 0.1.0 is now a project.".formatted(application.name())));
        return ReconcilePlan.of(builder, "converts the application " + application.name());
    }
}
