package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The whole desired state of a project. Whatever it leaves out has its default, or does not exist.
 *
 * @param services Its services and jobs, at most 100.
 * @param volumes The volumes that they mount.
 * @param origin What it was made from.
 */
@Copyable
@StoredAt("sealed/project")
public record ProjectDefinition(
        List<ServiceDefinition> services,
        @Setting(byDefault = "[]") List<VolumeDefinition> volumes,
        Optional<ProjectOrigin> origin)
        implements ProjectDefinitionBuilder.With {

    /** How many services and jobs a project may have. */
    public static final int MAX_SERVICES = 100;

    /** In a plan, the digest of an image that has yet to be built. */
    public static final String UNBUILT = "0".repeat(64);

    /** The names of projects. */
    public static final String NAME = "[a-z0-9][a-z0-9_-]{0,39}";

    private static final int MAX_VOLUMES = 200;
    private static final String OPTIONAL_DIGEST = "|[0-9a-f]{64}";

    /**
     * A service or a job.
     *
     * @param name Its name within the project, which is also a host name.
     * @param image A reference to a registry. It is pulled unless the image was built.
     * @param built The digest of an image that was uploaded to the project; empty for none.
     * @param settings Fields of a service or a job. A port or a host port of 0 stands for a free one.
     * @param volumes The volumes that it mounts.
     * @param files Its read-only files and directories.
     * @param domains The domains that lead to it.
     * @param dependsOn What must be ready before it gets a new version.
     * @param runsOnDeploy Whether it is a job that each deploy runs.
     */
    @Copyable
    public record ServiceDefinition(
            String name,
            String image,
            @Setting(byDefault = "\"\"") String built,
            @Setting(byDefault = "{}") ObjectNode settings,
            @Setting(byDefault = "[]") List<MountDefinition> volumes,
            @Setting(byDefault = "[]") List<FileDefinition> files,
            @Setting(byDefault = "[]") List<DomainDefinition> domains,
            @Setting(byDefault = "[]") List<ServiceDependency> dependsOn,
            @Setting(byDefault = "false") boolean runsOnDeploy)
            implements ProjectDefinitionServiceDefinitionBuilder.With {

        public ServiceDefinition {
            FieldChecks.that(name.matches("[A-Za-z0-9][\\w.-]{0,62}"), "services.name", "a host name such as db", name);
            FieldChecks.that(built.matches(OPTIONAL_DIGEST), "services.built", "64 hexadecimal digits", built);
        }

        /** Omits the settings, which may hold secret values. */
        @Override
        public String toString() {
            return "ServiceDefinition[" + name + "]";
        }
    }

    /**
     * A service's need of another.
     *
     * @param service The other's name within the project.
     * @param healthy Whether the other must be healthy, and not only started.
     */
    public record ServiceDependency(
            String service, @Setting(byDefault = "true") boolean healthy) {}

    /**
     * A volume in a service.
     *
     * @param volume The key of one of the project's volumes.
     * @param path The absolute path in the container.
     * @param readOnly Whether the container can only read it.
     */
    public record MountDefinition(
            String volume,
            String path,
            @Setting(byDefault = "false") boolean readOnly) {}

    /**
     * A read-only file or directory in a service. It has exactly one of text, secret and archive.
     *
     * @param path The absolute path in the container.
     * @param source What the user calls it, such as its path in the project.
     * @param text Its content, which is stored as a secret of the project.
     * @param secret The name of a secret that the project does not own.
     * @param archive The digest of a tar archive that was uploaded to the project.
     * @param entry The one file of the archive that is mounted; empty for all of it.
     */
    public record FileDefinition(
            String path,
            @Setting(byDefault = "\"\"") String source,
            @Setting(byDefault = "\"\"") String text,
            @Setting(byDefault = "\"\"") String secret,
            @Setting(byDefault = "\"\"") String archive,
            @Setting(byDefault = "\"\"") String entry) {

        public FileDefinition {
            FieldChecks.require(
                    Stream.of(text, secret, archive)
                                    .filter(each -> !each.isEmpty())
                                    .count()
                            == 1,
                    "files",
                    "must each have one of text, secret and archive.");
            FieldChecks.that(archive.matches(OPTIONAL_DIGEST), "files.archive", "64 hexadecimal digits", archive);
        }

        /** Omits the text. */
        @Override
        public String toString() {
            return "FileDefinition[" + path + "]";
        }
    }

    /**
     * A domain of a service.
     *
     * @param name A DNS name with an optional path.
     * @param settings Further fields of the request to add a domain.
     */
    public record DomainDefinition(
            String name, @Setting(byDefault = "{}") ObjectNode settings) {

        /** Omits the settings, which may hold a private key. */
        @Override
        public String toString() {
            return "DomainDefinition[" + name + "]";
        }
    }

    /**
     * A volume.
     *
     * @param key Identifies it within the project, in all versions.
     * @param name Its name in the cluster; empty for one that is derived from the key.
     * @param external Whether it must exist already. The project then uses it without owning it.
     * @param seed The digest of an uploaded tar archive with its first content; empty for none. It matters only for a
     *     volume that the project does not have yet.
     * @param settings Fields of a volume.
     */
    public record VolumeDefinition(
            String key,
            @Setting(byDefault = "\"\"") String name,
            @Setting(byDefault = "false") boolean external,
            @Setting(byDefault = "\"\"") String seed,
            @Setting(byDefault = "{}") ObjectNode settings) {

        public VolumeDefinition {
            FieldChecks.text("volumes.key", key, 1, 512);
            FieldChecks.that(seed.matches(OPTIONAL_DIGEST), "volumes.seed", "64 hexadecimal digits", seed);
        }
    }

    public ProjectDefinition {
        services = List.copyOf(services);
        volumes = List.copyOf(volumes);
        FieldChecks.maxCount("services", services.size(), MAX_SERVICES);
        FieldChecks.maxCount("volumes", volumes.size(), MAX_VOLUMES);
        Set<String> names = services.stream().map(ServiceDefinition::name).collect(Collectors.toSet());
        Set<String> keys = volumes.stream().map(VolumeDefinition::key).collect(Collectors.toSet());
        FieldChecks.require(names.size() == services.size(), "services", "cannot have a name twice.");
        FieldChecks.require(keys.size() == volumes.size(), "volumes", "cannot have a key twice.");
        for (ServiceDefinition service : services) {
            service.volumes()
                    .forEach(mount -> FieldChecks.that(
                            keys.contains(mount.volume()),
                            "services.volumes",
                            "among the project's volumes",
                            mount.volume()));
            service.dependsOn()
                    .forEach(need -> FieldChecks.that(
                            names.contains(need.service()),
                            "services.dependsOn",
                            "among the project's services",
                            need.service()));
        }
    }

    /** Creates one without an origin. */
    public ProjectDefinition(List<ServiceDefinition> services, List<VolumeDefinition> volumes) {
        this(services, volumes, Optional.empty());
    }

    /** Returns the service or job with this name. */
    public Optional<ServiceDefinition> service(String name) {
        return services.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the volume with this key, which must be one of its own. */
    public VolumeDefinition volume(String key) {
        return volumes.stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a copy in which each service is replaced by a function's result. */
    public ProjectDefinition mapServices(UnaryOperator<ServiceDefinition> change) {
        return withServices(services.stream().map(change).toList());
    }

    /** Returns the digests of the archives and built images that it names, each once. */
    public List<String> uploads() {
        return Stream.of(
                        services.stream().map(ServiceDefinition::built),
                        services.stream().flatMap(each -> each.files().stream()).map(FileDefinition::archive),
                        volumes.stream().map(VolumeDefinition::seed))
                .flatMap(digests -> digests)
                .filter(digest -> !digest.isEmpty())
                .distinct()
                .toList();
    }
}
