package dev.covey.master.elastic.projects;

import dev.covey.model.Resource;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Marks the volumes that a deleted project leaves, so that a later project of its name finds them. Their names are not
 * enough: one may have a suffix, and the plain name may belong to older data.
 */
final class KeptVolumes {

    /** A digest of the project's name and the volume's key. */
    private static final String FOR = "covey-kept-for";

    /** A digest of where the project was deployed from. */
    private static final String FROM = "covey-kept-from";

    private KeptVolumes() {}

    /** Marks the volumes of a project, and takes its marks from those of earlier projects. */
    static void mark(ChangeSequence changes, Resource<ProjectSpec, ?> project) {
        project.spec().volumes().forEach((key, owned) -> {
            marked(changes.resources(), project.name(), key)
                    .toList()
                    .forEach(old -> label(changes, old.id(), Map.of()));
            label(
                    changes,
                    owned.id(),
                    Map.of(
                            FOR,
                            digest(project.name() + " " + key),
                            FROM,
                            digest(project.spec().source())));
        });
    }

    private static void label(ChangeSequence changes, String id, Map<String, String> marks) {
        changes.resources().get(GuestKinds.VOLUME, id).ifPresent(volume -> {
            Map<String, String> labels = new HashMap<>(volume.meta().labels());
            labels.remove(FOR);
            labels.remove(FROM);
            labels.putAll(marks);
            changes.add(changes.context()
                    .newTransaction()
                    .update(volume, volume.meta().labelled(labels).next(), volume.spec()));
        });
    }

    /** Returns the volume that the last project of this name had under a key. */
    static Optional<Resource<VolumeSpec, VolumeStatus>> find(Resources resources, String project, String key) {
        return marked(resources, project, key).findFirst();
    }

    private static Stream<Resource<VolumeSpec, VolumeStatus>> marked(Resources resources, String project, String key) {
        String mark = digest(project + " " + key);
        return resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> mark.equals(volume.meta().labels().get(FOR)));
    }

    /** Returns whether a volume was left by a project that was deployed from this place. */
    static boolean isFrom(Resource<VolumeSpec, VolumeStatus> volume, String source) {
        return !source.isEmpty() && digest(source).equals(volume.meta().labels().get(FROM));
    }

    private static String digest(String text) {
        return Sha256Digests.hex(text).substring(0, 16);
    }
}
