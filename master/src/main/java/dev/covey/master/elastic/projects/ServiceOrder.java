package dev.covey.master.elastic.projects;

import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDependency;
import dev.covey.model.guests.PublishedPort;
import dev.covey.runtime.resource.Resources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Decides which services of a project must have their new version before another gets its own. */
record ServiceOrder(ProjectTarget target, Resources resources) {

    /**
     * Returns what each service waits for, by its name. Each entry comes after those that it waits for. The project's
     * volumes must have been prepared.
     *
     * @param dependencies whether to include what the definition asks for, and not only what the data needs
     */
    SequencedMap<String, List<ServiceDependency>> waits(boolean dependencies) {
        Map<String, List<ServiceDependency>> all = new LinkedHashMap<>();
        for (ServiceDefinition service : target.definition().services()) {
            Stream<ServiceDependency> handovers = target.definition().services().stream()
                    .filter(other -> !other.equals(service) && goesFirst(other, service))
                    .map(other -> new ServiceDependency(other.name(), true));
            all.put(
                    service.name(),
                    Stream.concat(handovers, service.dependsOn().stream().filter(_ -> dependencies))
                            .toList());
        }
        SequencedMap<String, List<ServiceDependency>> sorted = new LinkedHashMap<>();
        while (!all.isEmpty()) {
            String next = all.entrySet().stream()
                    .filter(each -> each.getValue().stream().allMatch(need -> sorted.containsKey(need.service())))
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElseThrow(() -> CommandPreconditions.conflict(
                            "no_order",
                            "The services %s wait for each other, through their dependencies or for a volume, a port or a domain that moves between them. Make that change in two deploys."
                                    .formatted(String.join(", ", all.keySet()))));
            sorted.put(next, all.remove(next));
        }
        return sorted;
    }

    private boolean goesFirst(ServiceDefinition first, ServiceDefinition second) {
        return target.existing(resources, first.name())
                .filter(old -> held(old).anyMatch(item -> !wanted(first).contains(item) && isNewTo(second, item))
                        || fills(old, first, second))
                .isPresent();
    }

    private boolean isNewTo(ServiceDefinition service, String item) {
        return wanted(service).contains(item)
                && target.existing(resources, service.name()).stream()
                        .flatMap(ServiceOrder::held)
                        .noneMatch(item::equals);
    }

    /**
     * A new volume gets its files from the first container that mounts it. That must be the one with data at its path.
     */
    private boolean fills(
            Resource<ElasticClusterSpec, ClusterStatus> old, ServiceDefinition first, ServiceDefinition second) {
        List<String> paths = ProjectPlan.pathsOutsideVolumes(resources, old.id());
        return first.volumes().stream()
                .filter(mount -> paths.stream().anyMatch(path -> (mount.path() + "/").startsWith(path + "/")))
                .map(mount -> "volume " + target.volumeId(resources, mount.volume()))
                .anyMatch(item -> isNewTo(first, item) && isNewTo(second, item));
    }

    /** Returns whether a service needs a volume or a port that one which is removed has now. */
    boolean succeeds(ServiceDefinition service, Resource<ElasticClusterSpec, ClusterStatus> removed) {
        return held(removed).anyMatch(item -> isNewTo(service, item));
    }

    /** Returns the volumes and ports that a service has now. Sites share port 80. */
    private static Stream<String> held(Resource<ElasticClusterSpec, ClusterStatus> service) {
        ElasticSpec spec = service.spec().definition();
        boolean shares = spec.listener().sharedPorts(false).http();
        return Stream.concat(
                spec.member().onWorker().orElseThrow().options().volumes().stream()
                        .map(mount -> "volume " + mount.volume()),
                Stream.concat(
                                Stream.of(spec.listener().port()).filter(port -> port != 0),
                                spec.hostPorts().stream().map(PublishedPort::outside))
                        .map(port -> portItem(port, shares)));
    }

    private List<String> wanted(ServiceDefinition service) {
        ObjectNode settings = service.settings();
        boolean shares = settings.path("port").asInt(0) == SharedPorts.HTTP
                && settings.path("protocol").asString("http").equals("http");
        return Stream.concat(
                        service.volumes().stream().map(mount -> "volume " + target.volumeId(resources, mount.volume())),
                        Stream.concat(
                                        Stream.of(settings.path("port")),
                                        settings.path("hostPorts").valueStream().map(port -> port.path("outside")))
                                .map(port -> portItem(port.asInt(0), shares))
                                .filter(item -> !item.equals(portItem(SharedPorts.HTTP, true))))
                .toList();
    }

    private static String portItem(int port, boolean sharesHttp) {
        return port == SharedPorts.HTTP && sharesHttp ? "the shared port" : "port " + port;
    }
}
