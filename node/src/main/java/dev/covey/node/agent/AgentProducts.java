package dev.covey.node.agent;

import dev.covey.agent.platform.disk.RecordLog;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.node.directory.DataDirectory;
import dev.covey.wire.v1.NodeRequest.TaskCase;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts each product when this node first needs it, so that a node does not even load the code of unused products. A
 * node needs a product if the node has the product's purpose, an assignment or a request for the product, or data that
 * the product left behind. Thread-safe.
 */
final class AgentProducts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentProducts.class);
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** The products that Covey ships. This is the only place in the agent that knows all of them. */
    private enum Known {
        VPN(NodePurpose.VPN, List.of("inbound/"), Set.of(TaskCase.SEARCH_CONNECTIONS, TaskCase.RESOLVE_NAMES)),
        GUESTS(
                NodePurpose.INSTANCES,
                List.of("instance/", "migration/", "volume/", "replica/", "segment/"),
                Set.of(
                        TaskCase.READ_LOG,
                        TaskCase.SEARCH_LOGS,
                        TaskCase.RUN_COMMAND,
                        TaskCase.CONNECT,
                        TaskCase.RESTART,
                        TaskCase.SNAPSHOT,
                        TaskCase.PULL,
                        TaskCase.VOLUME,
                        TaskCase.INSPECT_POOL,
                        TaskCase.FIND_COMPOSE,
                        TaskCase.TAKE_OVER_COMPOSE,
                        TaskCase.MIGRATION,
                        TaskCase.OPEN_CONSOLE,
                        TaskCase.ARCHIVE,
                        TaskCase.REPOSITORY)),
        ELASTIC(NodePurpose.BALANCER, List.of("load-balancer/"), Set.of(TaskCase.READ_ACCESS_LOG));

        private final NodePurpose purpose;

        @SuppressWarnings("ImmutableEnumChecker") // both collections are immutable
        private final List<String> assignments;

        @SuppressWarnings("ImmutableEnumChecker")
        private final Set<TaskCase> requests;

        Known(NodePurpose purpose, List<String> assignments, Set<TaskCase> requests) {
            this.purpose = purpose;
            this.assignments = assignments;
            this.requests = requests;
        }

        AgentProduct start(AgentCore core) throws IOException {
            return switch (this) {
                case VPN -> new VpnComponent(core);
                case GUESTS -> new GuestComponent(core);
                case ELASTIC -> new ElasticComponent(core);
            };
        }

        /** Traffic that it has counted may still be unreported, and containers may still have to be removed. */
        boolean hasLeftData(DataDirectory directory) {
            return switch (this) {
                case VPN -> RecordLog.hasRecords(directory.agent().resolve("journal"));
                case GUESTS ->
                    Files.exists(directory.agent().resolve("instances"))
                            || Files.exists(directory.agent().resolve("machines"));
                case ELASTIC -> false;
            };
        }
    }

    private final AgentCore core;
    private final Map<Known, AgentProduct> started = new ConcurrentSkipListMap<>();
    private volatile List<String> purposes;
    private List<String> savedPurposes;
    private Map<TaskCase, NodeTask> repositoryTasks = Map.of();
    private boolean closed;

    /** Starts nothing yet. A worker that has never been told its purposes has all of them. */
    AgentProducts(AgentCore core) {
        this.core = core;
        List<String> all =
                Stream.of(NodePurpose.values()).map(NodePurpose::word).toList();
        savedPurposes =
                core.node().directory().purposes().orElse(core.node().node().worker() ? all : List.of());
        purposes = savedPurposes;
    }

    /** Starts the products that the node needs at its start. Blocks. */
    synchronized void startNeeded() throws IOException {
        for (Known product : Known.values()) {
            if (isNeeded(product) || product.hasLeftData(core.node().directory())) {
                start(product);
            }
        }
    }

    /** Records the purposes that the active master has sent. The next step acts on them. */
    void setPurposes(List<String> words) {
        purposes = List.copyOf(words);
    }

    /** Starts the products that have become necessary, and reports the capacity. Returns the time to the next step. */
    synchronized Duration step() {
        try {
            for (Known product : Known.values()) {
                if (isNeeded(product)) {
                    start(product);
                }
            }
            List<String> current = purposes;
            if (!current.equals(savedPurposes)) {
                core.node().directory().writePurposes(current);
                savedPurposes = current;
            }
            core.report().warnings("products", List.of());
            return IDLE;
        } catch (IOException | ProblemException e) {
            LOG.error("cannot start a product", e);
            core.report()
                    .warnings(
                            "products",
                            List.of("It cannot start a part of Covey that it needs: %s. Check its disk."
                                    .formatted(e.getMessage())));
            return RETRY_PAUSE;
        } finally {
            core.report().capacity(core.capacity().get());
        }
    }

    /** Returns the products that run. Does not block. */
    Collection<AgentProduct> started() {
        return started.values();
    }

    /** Returns a product's task for a request, and starts that product if necessary. Blocks. */
    Optional<NodeTask> task(TaskCase type) {
        return Stream.of(Known.values())
                .filter(product -> product.requests.contains(type))
                .findFirst()
                .map(product -> (request, reply) -> Objects.requireNonNull(
                                tasksFor(product, type).get(type))
                        .run(request, reply));
    }

    private Map<TaskCase, NodeTask> tasksFor(Known product, TaskCase type) throws IOException {
        boolean ofRepository = type == TaskCase.ARCHIVE || type == TaskCase.REPOSITORY;
        return ofRepository && !started.containsKey(product) && !isNeeded(product)
                ? repositoryTasks()
                : running(product).tasks();
    }

    private synchronized Map<TaskCase, NodeTask> repositoryTasks() {
        if (repositoryTasks.isEmpty()) {
            repositoryTasks = GuestComponent.repositoryTasks(core.node());
        }
        return repositoryTasks;
    }

    private AgentProduct running(Known product) throws IOException {
        AgentProduct found = started.get(product);
        if (found == null) {
            start(product);
        }
        return Optional.ofNullable(started.get(product)).orElseThrow(() -> new IOException("The node is stopping."));
    }

    private boolean isNeeded(Known product) {
        return purposes.contains(product.purpose.word())
                || product.assignments.stream().anyMatch(core.desired()::hasAny);
    }

    private synchronized void start(Known product) throws IOException {
        if (!closed && !started.containsKey(product)) {
            started.put(product, product.start(core));
            // The capacity has changed.
            started().forEach(AgentProduct::wake);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        List.copyOf(started()).reversed().forEach(AgentProduct::close);
    }
}
