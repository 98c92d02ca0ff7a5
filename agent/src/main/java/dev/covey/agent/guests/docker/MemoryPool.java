package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a worker's containers together from taking the memory that the node needs (decision 140). They share one
 * control group, whose limit follows what the rest of the machine leaves. At that limit, the kernel kills a process of
 * the container that is furthest above its reservation. Thread-safe.
 */
public final class MemoryPool implements StepLoop.Step {
    /**
     * The {@code oom_score_adj} of a container that is at its reservation. The kernel prefers it to any other program.
     */
    static final int USUAL_SCORE = 500;

    private static final Logger LOG = LoggerFactory.getLogger(MemoryPool.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration UNDER_PRESSURE = Duration.ofMillis(500);
    private static final int MAX_SCORE = 1000;

    private final String name;
    private final ControlGroups groups;
    private final Path proc;

    /** The memory that is reserved for each running container, by the engine's id. */
    private final Map<String, Long> reserved = new ConcurrentHashMap<>();

    private final Map<String, Integer> scores = new HashMap<>();
    private Optional<Boolean> underSystemd = Optional.empty();

    /** Creates the pool of the node with this id, given the directory /proc. */
    MemoryPool(String node, ControlGroups groups, Path proc) {
        this.name = "covey" + BridgeNames.digest(node);
        this.groups = groups;
        this.proc = proc;
    }

    /** Puts a new container into the pool. The engine creates the group when the container starts. */
    void configure(DockerConnection docker, HostPrograms programs, ObjectNode hostConfig) throws IOException {
        if (underSystemd.isEmpty()) {
            underSystemd = Optional.of(
                    UnconfinedCommand.hasSystemd() && manager(docker, programs).equals("systemd"));
        }
        hostConfig.put("CgroupParent", underSystemd.get() ? name + ".slice" : "/" + name);
    }

    /** Podman's service is not asked, for the reason that {@link DockerConnection#isPodman} gives. */
    private static String manager(DockerConnection docker, HostPrograms programs) throws IOException {
        if (!docker.isPodman()) {
            return docker.request("GET", "/info").json().path("CgroupDriver").asString("");
        }
        return programs.find("podman").isEmpty()
                        || UnconfinedCommand.run(
                                        Duration.ofMinutes(1),
                                        List.of(
                                                "podman",
                                                "--log-level=error",
                                                "info",
                                                "--format={{.Host.CgroupManager}}"))
                                .endsWith("systemd")
                ? "systemd"
                : "cgroupfs";
    }

    /** Notes a running container. It is forgotten when it has no process. */
    void watch(String container, InstanceItem instance) {
        reserved.put(
                container,
                FlavorSpec.reservedMemoryBytes(instance.getMemoryBytes(), instance.getMemoryReservationBytes()));
    }

    @Override
    public synchronized Duration step(long now) {
        Map<String, List<String>> processes = new HashMap<>();
        for (String container : List.copyOf(reserved.keySet())) {
            List<String> found = groups.processes(container);
            if (found.isEmpty()) {
                reserved.remove(container);
                scores.remove(container);
                groups.forget(container);
            } else {
                groups.sharedMemoryLimit(container, name).ifPresent(_ -> processes.put(container, found));
            }
        }
        Optional<Path> file =
                processes.keySet().stream().findFirst().flatMap(container -> groups.sharedMemoryLimit(container, name));
        if (file.isEmpty()) {
            return INTERVAL;
        }

        Map<String, Long> used =
                processes.keySet().stream().collect(Collectors.toMap(id -> id, groups::unreclaimableBytes));
        long total = used.values().stream().mapToLong(Long::longValue).sum();
        long limit = limit(
                file.get(),
                total,
                processes.keySet().stream().mapToLong(this::reservedFor).sum());
        processes.forEach((container, all) ->
                rank(container, all, used.getOrDefault(container, 0L) - reservedFor(container), limit));
        return total > limit / 2 ? UNDER_PRESSURE : INTERVAL;
    }

    private long reservedFor(String container) {
        return reserved.getOrDefault(container, 0L);
    }

    /** Sets the limit and returns it. A lower limit never kills by itself, but leaves no room to grow. */
    private long limit(Path file, long usedBytes, long reservedBytes) {
        String text = KernelFiles.read(file).strip();
        long present = text.matches("[0-9]+") ? Long.parseLong(text) : Long.MAX_VALUE;
        long floor = Math.max(usedBytes, ControlGroups.lowestHarmlessLimit(file));
        long wanted = Math.max(
                Math.max(reservedBytes, MemoryBudget.leftForContainers(proc, usedBytes)),
                Math.min(present, floor + floor / 16));
        if (Math.abs(wanted - present) > wanted / 64) {
            write(file, wanted);
        }
        return wanted;
    }

    /**
     * The kernel kills the process with the highest sum of its own memory and its score's share of the limit. So the
     * score stands for what the container's other processes hold, less the reservation.
     */
    private void rank(String container, List<String> processes, long excessBytes, long limit) {
        long largest = processes.stream()
                .map(pid -> KernelFiles.read(proc.resolve(pid + "/status")))
                .mapToLong(status ->
                        1024 * KernelFiles.numberAfter(status, "RssAnon:").orElse(0))
                .max()
                .orElse(0);
        int score = Math.clamp(USUAL_SCORE + MAX_SCORE * (excessBytes - largest) / limit, 1, MAX_SCORE);
        if (!Objects.equals(scores.put(container, score), score)) {
            processes.forEach(pid -> write(proc.resolve(pid + "/oom_score_adj"), score));
        }
    }

    private static void write(Path file, long number) {
        try {
            Files.writeString(
                    file, String.valueOf(number), StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException e) {
            LOG.debug("cannot write {}, whose process or group may have ended", file, e);
        }
    }
}
