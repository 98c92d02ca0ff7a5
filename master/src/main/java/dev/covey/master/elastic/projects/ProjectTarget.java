package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a project is to run.
 *
 * @param id of the project
 * @param images the id of each service's image, by the service's name
 * @param previous the definition that it ran before, if any
 * @param repeats the earlier version that it returns to. No release command and no job runs then
 */
record ProjectTarget(
        String id,
        String name,
        ProjectDefinition definition,
        Map<String, String> images,
        Optional<ProjectDefinition> previous,
        Optional<ProjectVersion> repeats) {

    /** Returns what the project owns now. */
    ProjectSpec owned(Resources resources) {
        return resources.require(ElasticKinds.PROJECT, id).spec();
    }

    /** Returns the project's service or job of this name, if it exists now. */
    Optional<Resource<ElasticClusterSpec, ClusterStatus>> existing(Resources resources, String service) {
        return Optional.ofNullable(owned(resources).services().get(service))
                .flatMap(cluster -> resources.get(ElasticKinds.ELASTIC_CLUSTER, cluster));
    }

    /** Returns the id of the volume with this key. The project's volumes must have been prepared. */
    String volumeId(Resources resources, String key) {
        VolumeDefinition volume = definition.volume(key);
        return volume.external()
                ? resources.find(GuestKinds.VOLUME, volume.name()).id()
                : Objects.requireNonNull(owned(resources).volumes().get(key)).id();
    }

    /** Returns the complete image that was uploaded to the project with this digest, or throws. */
    Resource<ImageSpec, NoStatus> upload(Resources resources, String digest) {
        return ProjectUploads.find(resources, name, digest)
                .filter(image -> image.spec().complete())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "upload_missing",
                        "The project has no upload %.12s. Deploy it from its files again.".formatted(digest)));
    }

    /** Omits the definitions. */
    @Override
    public String toString() {
        return "ProjectTarget[" + name + "]";
    }
}
