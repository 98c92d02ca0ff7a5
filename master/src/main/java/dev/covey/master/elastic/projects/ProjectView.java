package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.ProtectionView;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.StateEnum;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A project as the API returns it.
 *
 * @param why What it waits for, or what is wrong; empty if nothing is.
 * @param version The newest version that was deployed completely; 0 for none.
 * @param source Where its files were at the last deploy.
 * @param operation The id of the operation that is working on it; empty for none.
 * @param versions The kept versions, newest first.
 * @param backedUpAt When its last backup began.
 */
public record ProjectView(
        @FlattenedFields ResourceHeader header,
        ProjectState state,
        String why,
        int version,
        String source,
        String operation,
        List<ProjectService> services,
        List<ProjectVolume> volumes,
        List<DeployedVersion> versions,
        Optional<Instant> backedUpAt) {

    /** The overall state of a project. */
    public enum ProjectState implements StateEnum {
        /** An operation is deploying, rolling back, restoring or deleting it. */
        UPDATING,
        /** All services are healthy. */
        ACTIVE,
        /** No service and no job runs. */
        STOPPED,
        /** A service is unhealthy or missing, or a volume or a domain has a fault. */
        DEGRADED,
        /** The last deploy has neither succeeded nor been rolled back. */
        FAILED
    }

    /**
     * One service or job.
     *
     * @param name Its name within the project.
     * @param resourceName Its name in the cluster.
     * @param type service or job
     * @param size Desired number of instances.
     * @param addresses Its domains, and its published ports in the form HOST:PORT->CONTAINER_PORT.
     * @param protection What the loss of its worker would do to it, in sentences; empty if it has no data.
     * @param instances The names of its running instances, newest first.
     */
    public record ProjectService(
            String name,
            String id,
            String resourceName,
            String type,
            String image,
            ClusterStatus.State state,
            String why,
            int healthy,
            int size,
            List<String> addresses,
            String protection,
            List<String> instances) {}

    /**
     * One volume.
     *
     * @param key What the project's file calls it.
     * @param grows Whether it has no size of the user's, and so grows by itself.
     * @param usedBytes What it holds; absent until its worker has measured that.
     * @param services The names of the services and jobs that mount it, including those outside the project.
     * @param replicaNodeName The worker that has its replica; empty for none.
     */
    public record ProjectVolume(
            String key,
            String id,
            String name,
            long bytes,
            boolean grows,
            @OmittedIfEmpty Optional<Long> usedBytes,
            List<String> services,
            String nodeName,
            String replicaNodeName) {}

    /**
     * One deploy.
     *
     * @param changes The services that it added, changed or removed.
     * @param rollbackTo The version that it repeats, if a user has rolled back.
     * @param why Why it has failed; empty unless it has.
     */
    public record DeployedVersion(
            int number,
            Instant createdAt,
            String actor,
            DeployPhase phase,
            List<String> changes,
            Optional<Integer> rollbackTo,
            String why) {}

    /** Builds the view of a stored project. */
    public static ProjectView of(Resource<?, ?> resource, ProjectSpec spec, ViewContext context) {
        Resources resources = context.resources();
        var operation = ProjectOperations.running(resources, resource.name()).findFirst();
        List<ProjectService> services = spec.services().entrySet().stream()
                .flatMap(entry -> resources
                        .get(ElasticKinds.ELASTIC_CLUSTER, entry.getValue())
                        .map(cluster -> service(entry.getKey(), cluster, context))
                        .stream())
                .toList();
        List<DeployedVersion> versions = ProjectVersion.list(resources.view(), resource.id()).stream()
                .map(version -> version(version, operation.map(Resource::id)))
                .toList();
        Optional<String> failure = versions.stream()
                .findFirst()
                .filter(version -> version.phase() == DeployPhase.FAILED)
                .map(DeployedVersion::why);
        Optional<String> fault = Stream.of(
                        spec.services().entrySet().stream()
                                .filter(entry -> !resources.exists(CoreKinds.CLUSTER, entry.getValue()))
                                .map(entry -> "Service '%s' was deleted. Deploy the project again."
                                        .formatted(entry.getKey())),
                        Stream.concat(
                                        ProjectVolumes.all(resources, resource.id(), spec).values().stream()
                                                .map(volume -> volume.resource().key()),
                                        spec.domains().stream().map(id -> new Key(ElasticKinds.DOMAIN, id)))
                                .flatMap(part -> StoredCondition.of(resources, part).stream())
                                .filter(condition ->
                                        condition.impact() == HealthCondition.Impact.FAULT && !condition.planned())
                                .map(HealthCondition::text),
                        services.stream()
                                .filter(service -> service.state() != ClusterStatus.State.ACTIVE
                                        && service.state() != ClusterStatus.State.STOPPED)
                                .map(service -> service.name() + ": " + service.why()))
                .flatMap(Function.identity())
                .findFirst();
        boolean updating = operation
                .filter(each -> !each.spec().type().equals(ProjectBackupJob.TYPE))
                .isPresent();
        ProjectState atRest = !services.isEmpty()
                        && services.stream().allMatch(service -> service.state() == ClusterStatus.State.STOPPED)
                ? ProjectState.STOPPED
                : ProjectState.ACTIVE;
        return new ProjectView(
                ResourceHeader.of(resource, context),
                updating
                        ? ProjectState.UPDATING
                        : failure.isPresent()
                                ? ProjectState.FAILED
                                : fault.isPresent() ? ProjectState.DEGRADED : atRest,
                failure.filter(_ -> !updating)
                        .or(() -> fault)
                        .or(() -> versions.stream()
                                .limit(1)
                                .filter(version -> version.phase() == DeployPhase.ROLLED_BACK)
                                .map(DeployedVersion::why)
                                .findFirst())
                        .orElse(""),
                versions.stream()
                        .filter(version -> version.phase() == DeployPhase.DEPLOYED)
                        .mapToInt(DeployedVersion::number)
                        .max()
                        .orElse(0),
                spec.source(),
                operation.map(Resource::id).orElse(""),
                services,
                ProjectVolumes.all(resources, resource.id(), spec).entrySet().stream()
                        .map(entry -> volume(entry.getKey(), entry.getValue(), spec, context))
                        .toList(),
                versions,
                spec.backedUpAt());
    }

    private static DeployedVersion version(ProjectVersion version, Optional<String> running) {
        boolean abandoned = (version.phase() == DeployPhase.DEPLOYING || version.phase() == DeployPhase.ROLLING_BACK)
                && running.filter(version.attempt()::startsWith).isEmpty();
        return new DeployedVersion(
                version.number(),
                version.createdAt(),
                version.actor(),
                abandoned ? DeployPhase.FAILED : version.phase(),
                version.changes(),
                version.rollbackTo(),
                abandoned
                        ? "Its operation has ended early. Deploy the project again, or roll it back."
                        : version.why());
    }

    private static ProjectService service(
            String name, Resource<ElasticClusterSpec, ClusterStatus> cluster, ViewContext context) {
        Resources resources = context.resources();
        ElasticSpec spec = cluster.spec().definition();
        ElasticState state =
                ElasticState.of(resources.view(), cluster.id()).orElseGet(() -> ElasticState.first(spec.initialSize()));
        var members = ProjectPlan.members(resources, cluster.id()).toList();
        ClusterStatus status = StoredCondition.applyTo(state.status(), resources, cluster.key());
        boolean completed = ProjectPlan.hasCompleted(resources, cluster.id());
        return new ProjectService(
                name,
                cluster.id(),
                cluster.name(),
                spec.shape().noun(),
                context.name(GuestKinds.IMAGE, spec.member().image()),
                status.state(),
                completed ? "It has completed with the exit code 0." : status.why(),
                state.healthy(),
                state.size(),
                addresses(cluster.id(), spec, resources),
                members.stream()
                        .filter(member -> !member.spec().options().volumes().isEmpty()
                                || !member.spec().options().hostFolders().isEmpty()
                                || !ProjectPlan.pathsOutsideVolumes(resources, cluster.id())
                                        .isEmpty())
                        .findFirst()
                        .map(member -> ProtectionView.of(member, resources).summary())
                        .orElse(""),
                members.stream()
                        .filter(member -> member.status()
                                .filter(each -> each.state() == InstanceStatus.State.RUNNING)
                                .isPresent())
                        .sorted(Comparator.comparing(member -> member.meta().createdAt(), Comparator.reverseOrder()))
                        .map(Resource::name)
                        .toList());
    }

    private static ProjectVolume volume(String key, PlacedVolume volume, ProjectSpec project, ViewContext context) {
        Map<String, String> ownNames = new HashMap<>();
        project.services().forEach((name, id) -> ownNames.put(id, name));
        List<String> services = context.resources().list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .filter(cluster -> cluster.spec()
                        .definition()
                        .member()
                        .onWorker()
                        .filter(template -> template.mounts(volume.id()))
                        .isPresent())
                .map(cluster -> ownNames.getOrDefault(cluster.id(), cluster.name()))
                .sorted()
                .toList();
        return new ProjectVolume(
                key,
                volume.id(),
                volume.name(),
                volume.spec().fixedBytes().orElse(volume.spec().bytes()),
                volume.spec().grows(),
                volume.space().map(VolumeSpace::usedBytes),
                services,
                context.name(CoreKinds.NODE, volume.location().node()),
                context.name(CoreKinds.NODE, volume.replicaNode().orElse("")));
    }

    private static List<String> addresses(String id, ElasticSpec spec, Resources resources) {
        List<String> domains = new SiteDirectory(resources)
                .domainsOf(id).stream().map(Resource::name).toList();
        ElasticSpec.ListenerSpec listener = spec.listener();
        Stream<String> balancers = resources.list(ElasticKinds.LOAD_BALANCER).stream()
                .filter(balancer -> balancer.spec().cluster().equals(id))
                .map(balancer -> balancer.spec().node());
        List<String> fronts = listener.floatingAddress().isEmpty()
                ? publicAddresses(balancers, resources)
                : List.of(listener.floatingAddress());
        String worker = publicAddresses(
                        ProjectPlan.members(resources, id)
                                .flatMap(member -> member.status().stream())
                                .map(InstanceStatus::node),
                        resources)
                .getFirst();
        Stream<String> balanced = fronts.stream()
                .filter(_ -> listener.port() != 0 && domains.isEmpty())
                .map(front -> mapping(front, listener.port(), listener.instancePort()));
        Stream<String> direct = spec.hostPorts().stream()
                .map(port -> mapping(port.address().isEmpty() ? worker : port.address(), port.outside(), port.inside())
                        + (port.usesUdp() ? "/udp" : ""));
        return Stream.of(domains.stream(), balanced, direct).flatMap(all -> all).toList();
    }

    /** Returns one empty address while there is no node. */
    private static List<String> publicAddresses(Stream<String> nodes, Resources resources) {
        List<String> all = nodes.flatMap(node -> resources.get(CoreKinds.NODE, node).stream())
                .map(node -> node.spec().publicAddress())
                .distinct()
                .sorted()
                .toList();
        return all.isEmpty() ? List.of("") : all;
    }

    private static String mapping(String host, int outside, int inside) {
        return "%s:%d->%d".formatted(host.contains(":") ? "[" + host + "]" : host, outside, inside);
    }
}
