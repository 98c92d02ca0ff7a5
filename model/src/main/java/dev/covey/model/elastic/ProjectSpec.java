package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An application that is deployed as a whole, and the resources that it owns (decision 124). Any of them may have been
 * deleted since.
 *
 * @param source where its files were at the last deploy, such as a host and a directory; empty if that is unknown
 * @param network id of its private network; empty until it has one
 * @param services the ids of its services and jobs, by their names within the project
 * @param volumes by their keys within the project, including those that no service mounts any longer
 * @param secrets the ids of the secrets that hold its files
 * @param domains the ids of the domains that its file has named
 * @param backedUpAt when its last backup began
 */
@Copyable
public record ProjectSpec(
        String source,
        String network,
        Map<String, String> services,
        Map<String, OwnedVolume> volumes,
        List<String> secrets,
        List<String> domains,
        Optional<Instant> backedUpAt)
        implements ResourceSpec, ProjectSpecBuilder.With {

    /** A project that owns nothing. */
    public static final ProjectSpec EMPTY =
            new ProjectSpec("", "", Map.of(), Map.of(), List.of(), List.of(), Optional.empty());

    /** The label of an image that was uploaded to a project. Its value is the project's name. */
    public static final String UPLOAD_LABEL = "covey-project";

    /** The parameter in which an operation names the project that it works on. */
    public static final String PARAMETER = "project";

    /**
     * A volume of a project.
     *
     * @param seed id of the image with its first content; empty for none
     */
    public record OwnedVolume(String id, String seed) {}

    public ProjectSpec {
        services = Collections.unmodifiableMap(new TreeMap<>(services));
        volumes = Collections.unmodifiableMap(new TreeMap<>(volumes));
        secrets = secrets.stream().distinct().sorted().toList();
        domains = domains.stream().distinct().sorted().toList();
    }

    /** Returns the project that owns the service, job, volume, secret, domain or network with this id. */
    public static Optional<Resource<ProjectSpec, NoStatus>> owning(ResourceLookup resources, String id) {
        return resources.list(ElasticKinds.PROJECT).stream()
                .filter(project -> project.spec().owns(id))
                .findFirst();
    }

    /** Returns whether it owns the resource with this id. */
    public boolean owns(String id) {
        return (!id.isEmpty() && network.equals(id))
                || services.containsValue(id)
                || secrets.contains(id)
                || domains.contains(id)
                || volumes.values().stream().anyMatch(volume -> volume.id().equals(id));
    }

    /** Returns a copy with a service or a job. */
    public ProjectSpec withService(String name, String id) {
        Map<String, String> all = new TreeMap<>(services);
        all.put(name, id);
        return withServices(all);
    }

    /** Returns a copy without a service or a job. */
    public ProjectSpec withoutService(String name) {
        Map<String, String> all = new TreeMap<>(services);
        all.remove(name);
        return withServices(all);
    }

    /** Returns a copy with a volume. */
    public ProjectSpec withVolume(String key, OwnedVolume volume) {
        Map<String, OwnedVolume> all = new TreeMap<>(volumes);
        all.put(key, volume);
        return withVolumes(all);
    }
}
