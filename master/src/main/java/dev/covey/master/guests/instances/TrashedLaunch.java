package dev.covey.master.guests.instances;

import dev.covey.master.guests.networks.NetworkKind;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Saves what an instance or a template needs with its entry of the trash, so that those resources can be deleted
 * meanwhile.
 */
public final class TrashedLaunch {
    private TrashedLaunch() {}

    /** Saves the images, flavor, keypair, network and secrets of an instance or a template. */
    public static void save(TrashBin bin, WorkerInstanceSpec spec) {
        Stream.of(
                        spec.images().map(id -> new Key(GuestKinds.IMAGE, id)),
                        SecretBindings.ids(spec).stream().map(id -> new Key(GuestKinds.SECRET, id)),
                        Stream.of(
                                new Key(GuestKinds.FLAVOR, spec.flavor()),
                                new Key(GuestKinds.KEYPAIR, spec.setting().keypair()),
                                new Key(GuestKinds.NETWORK, spec.setting().network())))
                .flatMap(keys -> keys)
                .forEach(key -> bin.copy(key.specRow()));
    }

    /** Records who else mounts its volumes now, apart from the resources with these ids. */
    public static void saveSharers(TrashBin bin, Resources resources, WorkerInstanceSpec spec, Set<String> own) {
        Stream<String> sharers = PlacedVolume.attachedTo(resources, spec).stream()
                .flatMap(volume -> volume.mounters(resources))
                .map(Resource::id)
                .filter(id -> !own.contains(id));
        bin.describe(entry -> entry.withSharers(
                Stream.concat(entry.sharers().stream(), sharers).distinct().toList()));
    }

    /** Creates those of the saved resources again that were deleted. */
    public static void putBack(TrashRestore restore) {
        for (var image : restore.missing(GuestKinds.IMAGE)) {
            String name =
                    restore.resources().named(GuestKinds.IMAGE, image.name()).isEmpty()
                            ? image.name()
                            : "%s@%.12s"
                                    .formatted(
                                            DisplayNames.prefix(image.name(), 40),
                                            image.spec().digest());
            restore.putBack(image, restore.freeName(GuestKinds.IMAGE, name), image.spec());
        }
        for (Type<?, ?> type : List.of(GuestKinds.FLAVOR, GuestKinds.KEYPAIR, GuestKinds.SECRET)) {
            restore.missing(type).forEach(saved -> restore.putBack(saved, saved.spec()));
        }
        for (var network : restore.missing(GuestKinds.NETWORK)) {
            String range = NetworkKind.freeRange(restore.resources(), Optional.of(network.spec()));
            restore.putBack(network, range.equals(network.spec().range()) ? network.spec() : new NetworkSpec(range));
        }
        restore.write(builder -> Stream.of(
                        GuestKinds.IMAGE,
                        GuestKinds.FLAVOR,
                        GuestKinds.KEYPAIR,
                        GuestKinds.SECRET,
                        GuestKinds.NETWORK,
                        GuestKinds.INSTANCE,
                        CoreKinds.CLUSTER)
                .forEach(kind -> builder.expectUnchanged(Key.specPrefix(kind))));
    }

    /** Creates the saved domains again, except those that lead elsewhere now. */
    public static void putBackDomains(TrashRestore restore) {
        for (var domain : restore.missing(ElasticKinds.DOMAIN)) {
            if (restore.resources().named(ElasticKinds.DOMAIN, domain.name()).isPresent()) {
                restore.note("The domain '%s' does not return, because it is in use.".formatted(domain.name()));
            } else {
                restore.putBack(domain, domain.name(), domain.spec());
            }
        }
    }

    /**
     * Takes a volume out of the trash if it is there, and refuses one that has got another user. Two servers would
     * otherwise open the same data.
     *
     * @param own the ids of the resources that are being restored
     * @return empty if the volume was emptied
     */
    public static Optional<PlacedVolume> reclaim(TrashRestore restore, VolumeMount mount, Set<String> own) {
        Optional<PlacedVolume> volume = TrashedVolumes.available(restore.resources(), mount.volume());
        volume.stream()
                .filter(_ -> !mount.readOnly())
                .flatMap(found -> found.mounters(restore.resources()))
                .filter(other -> !own.contains(other.id())
                        && !restore.entry().spec().sharers().contains(other.id()))
                .findFirst()
                .ifPresent(other -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Its volume '%s' is used by %s '%s' now. Take the volume away from that first."
                                    .formatted(volume.orElseThrow().name(), other.noun(), other.name()));
                });
        volume.ifPresent(found -> TrashedVolumes.takeOut(restore, found));
        return volume.map(found -> PlacedVolume.find(restore.resources(), found.id()));
    }
}
