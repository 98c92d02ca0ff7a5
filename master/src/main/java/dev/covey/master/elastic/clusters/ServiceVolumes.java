package dev.covey.master.elastic.clusters;

import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Completes a service's next template with the volumes that have its data, although its settings do not name them. It
 * collects the changes to those volumes. Used once.
 */
final class ServiceVolumes {
    private final CommandSequence changes;
    private final String service;
    private final Optional<WorkerInstanceSpec> present;

    /** Takes the id of the service, and its present template if it exists. */
    ServiceVolumes(CommandContext context, String service, Optional<WorkerInstanceSpec> present) {
        this.changes = new CommandSequence(context);
        this.service = service;
        this.present = present;
    }

    /** Returns the template with its automatic mounts. */
    InstanceSpec complete(InstanceSpec template) {
        WorkerInstanceSpec asked = template.onWorker().orElseThrow();
        requireLevel(asked);
        if (asked.options().restart() == InstanceOptions.RestartPolicy.NEVER) {
            FeatureLevel.of(changes.resources().view()).require(3, "A service that is never restarted");
        }
        WorkerInstanceSpec next = present.map(
                        old -> AutomaticMounts.carry(changes.resources(), service, old, succeeding(old, asked)))
                .orElse(asked);
        String owner = AutomaticMounts.ownerOf(changes.resources(), service);
        for (PlacedVolume volume :
                AutomaticMounts.declared(changes.resources(), owner::equals).toList()) {
            WorkerInstanceSpec with = AutomaticMounts.keeping(
                    next, volume.id(), volume.spec().declaredBy().orElseThrow().path());
            if (!with.equals(next)
                    && volume.mounters(changes.resources()).findAny().isEmpty()) {
                TrashedVolumes.takeOut(changes, volume);
                next = with;
            }
        }
        return next;
    }

    /** Adds the changes to volumes to the transaction that stores the template. */
    void addTo(TransactionBuilder builder) {
        TransactionBuilder own = changes.transaction();
        builder.addAll(own.conditions(), own.changes());
    }

    private WorkerInstanceSpec succeeding(WorkerInstanceSpec old, WorkerInstanceSpec asked) {
        return asked.mounting(asked.options().volumes().stream()
                .map(mount -> old.options()
                        .mountAt(mount.path())
                        .filter(before -> before.automatic() && !asked.mounts(before.volume()))
                        .map(before -> new VolumeMount(
                                AutomaticMounts.succeed(changes, service, before, mount.volume()),
                                mount.path(),
                                "",
                                mount.readOnly(),
                                Optional.empty()))
                        .orElse(mount))
                .toList());
    }

    /**
     * Before the upgrade is final, a VOLUME gets no volume by itself, and a rollback could return to the data below a
     * new one.
     */
    private void requireLevel(WorkerInstanceSpec asked) {
        Resources resources = changes.resources();
        boolean declares = resources
                        .require(GuestKinds.IMAGE, asked.image())
                        .spec()
                        .declares()
                        .volumes()
                || AutomaticMounts.reports(resources, service)
                        .anyMatch(report -> !report.declaredPaths().isEmpty()
                                || !report.imageVolumes().isEmpty());
        boolean protects = asked.options().protect()
                && present.filter(old -> old.options().protect()).isEmpty();
        boolean remounts = present.filter(old -> old.canShareVolumes()
                        && !old.options().volumes().equals(asked.options().volumes()))
                .isPresent();
        if (declares
                ? protects || remounts
                : protects && asked.options().volumes().isEmpty()) {
            FeatureLevel.of(resources.view())
                    .require(3, "Changing where a service keeps the data of its image's VOLUME");
        }
    }
}
