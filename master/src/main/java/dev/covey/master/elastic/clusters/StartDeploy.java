package dev.covey.master.elastic.clusters;

import dev.covey.master.guests.images.ImagePull;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import java.util.List;
import java.util.Optional;

/**
 * Starts a {@link DeployJob} for a write whose image is a reference to a registry. The write is checked now, as its
 * caller, so that a mistake is reported before a long pull.
 *
 * @param dryRun whether to plan the write itself, as if the registry still had the image of the last pull
 */
public record StartDeploy(ClusterWrite write, boolean dryRun, StoreSealer seals) implements Command {
    /** Returns whether an image must be pulled. The name of an image that a user has created takes precedence. */
    public static boolean isNeededFor(String image, Resources resources) {
        return ImageReference.isMeantBy(image)
                && resources
                        .named(GuestKinds.IMAGE, image)
                        .map(found -> found.spec()
                                .pulled()
                                .filter(pulled ->
                                        pulled.automatic() && pulled.name().equals(image))
                                .isPresent())
                        .orElse(true);
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public String action() {
        return "cluster.deploy";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        var cluster = resources.get(CoreKinds.CLUSTER, write.cluster());
        String login = write.json().has("login")
                ? write.identity().login().orElse("")
                : cluster.flatMap(found -> ElasticSpec.of(found.spec()))
                        .flatMap(spec -> lastLogin(spec, write.image(), resources))
                        .orElse("");
        ImagePull pull = ImagePull.ofReference(write.image(), login, context);
        CommandPlan trial = trial(pull, context);
        if (dryRun) {
            return trial.withEffects(List.of(
                    "%s is pulled first. If it has new content, that is a new version.".formatted(pull.reference())));
        }
        // A slow pull must not undo a later change.
        ClusterWrite kept =
                cluster.map(found -> write.expecting(found.revision())).orElse(write);
        SealedSecret request = seals.seal(new Key(CoreKinds.OPERATION, write.operation()).specRow(), Json.text(kept));
        String name =
                write.identity().name().or(() -> cluster.map(Resource::name)).orElseThrow();
        return new StartOperation(
                        write.operation(),
                        DeployJob.TYPE,
                        name,
                        new DeployJob.Parameters(write.cluster(), pull, request))
                .plan(context);
    }

    /** Returns the id of the login for a service's next pull. A login is kept, but never sent to another registry. */
    public static Optional<String> lastLogin(ElasticSpec spec, String reference, Resources resources) {
        return resources
                .get(GuestKinds.IMAGE, spec.member().image())
                .flatMap(image -> image.spec().pulled())
                .filter(last -> new ImageReference(last.reference())
                        .registry()
                        .equals(new ImageReference(reference).registry()))
                .map(PulledImage::login)
                .filter(id -> resources.get(GuestKinds.SECRET, id).isPresent());
    }

    private CommandPlan trial(ImagePull pull, CommandContext context) {
        TransactionBuilder placeholder = context.newTransaction();
        String image = pull.holder(context.resources()).map(Resource::id).orElseGet(() -> {
            ResourceMeta meta = context.newMeta(pull.name());
            placeholder.create(meta, new ImageSpec("0".repeat(64), 1, ImageSpec.Layout.ARCHIVE, true));
            return meta.id();
        });
        PendingChanges pending = new PendingChanges(context.resources().view());
        pending.add(List.of(), placeholder.changes());
        CommandPlan plan = context.with(context.resources().at(pending))
                .plan(write.withImage(image).command(seals));
        plan.builder().addAll(List.of(), placeholder.changes());
        return plan;
    }
}
