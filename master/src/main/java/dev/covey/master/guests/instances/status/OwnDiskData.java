package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Says which data of an instance exists only on its own disk, which no failover takes along. A service's root is
 * scratch. A single container with volumes keeps its data in those and in its image's {@code VOLUME}s, as under Docker.
 */
public record OwnDiskData(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {

    /** Returns that data in words that follow "the only copy of"; empty if there is none, or it is disposable. */
    public Optional<String> describe() {
        InstanceOptions options = instance.spec().options();
        if (!instance.spec().keepsData()
                || options.disposableDisk()
                || options.rootVolume().isPresent()) {
            return Optional.empty();
        }
        Optional<ObservedInstance> report = ObservedInstance.of(resources.view(), instance.id());
        // A volume that was attached to a running container is empty until its next start.
        boolean unmounted = report.flatMap(ObservedInstance::applied)
                .filter(applied -> applied.afterRestart().contains("volumes"))
                .isPresent();
        if ((options.volumes().isEmpty() && instance.spec().owner().isEmpty())
                || options.machine().isPresent()
                || unmounted) {
            return Optional.of("its own disk");
        }
        return report.map(ObservedInstance::declaredPaths)
                .filter(paths -> !paths.isEmpty())
                .map(paths -> "its image's VOLUME " + String.join(", ", paths));
    }

    /**
     * Returns whether a copy must take the own disk from the same moment as the volumes. Where Covey has added a
     * volume, nobody has said that all data is in volumes.
     */
    public boolean mayChangeWithVolumes() {
        return describe().isPresent()
                || (instance.spec().owner().isEmpty()
                        && instance.spec().options().volumes().stream().anyMatch(VolumeMount::automatic));
    }

    /** Returns why a singleton does not fail over. A worker that was removed has taken the disk with it. */
    Optional<String> whyNoFailover(String node) {
        String name = ShellWords.lastArgument(instance.name());
        return describe()
                .map(data -> "%s. To start it without that data, run 'covey instance update --disposable-disk %s'"
                        .formatted(data, name))
                .or(() -> unreplicatedAutomaticVolume()
                        .map("volume '%s'. Only a protected instance takes its VOLUMEs along"::formatted))
                .filter(_ ->
                        instance.spec().kind() == InstanceClass.SINGLETON && resources.exists(CoreKinds.NODE, node))
                .map("It waits for its worker, which has the only copy of %s."::formatted);
    }

    /** Its user has not asked for such a volume, and may count on a failover. */
    private Optional<String> unreplicatedAutomaticVolume() {
        return PlacedVolume.attachedTo(resources, instance.spec()).stream()
                .filter(volume -> !volume.isShared()
                        && volume.spec().replication().isEmpty()
                        && !instance.spec().options().protect())
                .filter(volume -> instance.spec().options().volumes().stream()
                        .anyMatch(mount -> mount.automatic() && mount.volume().equals(volume.id())))
                .map(PlacedVolume::name)
                .findFirst();
    }
}
