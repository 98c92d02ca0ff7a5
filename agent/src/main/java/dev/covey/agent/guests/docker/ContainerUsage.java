package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.guests.instances.DiskPressureGuard;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Measures what a node's containers take of the worker's disk. Thread-safe; blocks. */
public final class ContainerUsage implements DiskPressureGuard.Containers {
    private static final int BLOCK_BYTES = 512;
    private static final int EXIT_POLLS = 250;
    private static final Duration EXIT_POLL_INTERVAL = Duration.ofMillis(20);

    private final String node;
    private final DockerConnection access;
    private final OwnDisks disks;
    private final HostPrograms programs;

    ContainerUsage(String node, DockerConnection access, OwnDisks disks, HostPrograms programs) {
        this.node = node;
        this.access = access;
        this.disks = disks;
        this.programs = programs.within(TimeLimit.of(Duration.ofMinutes(5)));
    }

    /** Returns the bytes that running containers have added to their images, unless the kernel limits them. */
    Map<String, Long> written() throws InstanceException {
        return access.call(
                "to measure the disk usage of containers",
                docker -> docker.readEach(
                        node,
                        Listed.RUNNING,
                        (instance, _) -> disks.confines(instance) ? Optional.empty() : Optional.of(written(instance))));
    }

    private long written(String instance) throws IOException {
        // The engine adds up apparent sizes, which miss the blocks after the end of a file.
        Optional<String> upper = upperDirectory(access.inspect(instance));
        return upper.isPresent() ? du("-B1", List.of(upper.get())) : reportedBytes(instance);
    }

    private long reportedBytes(String instance) throws IOException {
        return access.container("GET", instance, "/json")
                .query("size", true)
                .json()
                .path("SizeRw")
                .asLong(0);
    }

    /** Docker's containerd store names no directory, so only the engine can measure a container that is stopped. */
    private long unseenBytes(String instance, JsonNode container) throws IOException {
        boolean seen = disks.confines(instance)
                || upperDirectory(container).isPresent()
                || container.at("/State/Pid").asLong(0) != 0;
        return seen ? 0 : reportedBytes(instance);
    }

    private static Optional<String> upperDirectory(JsonNode container) {
        return Optional.of(container.at("/GraphDriver/Data/UpperDir").asString(""))
                .filter(path -> !path.isEmpty() && new File(path).canRead());
    }

    @Override
    public Optional<Path> directory() throws InstanceException {
        return access.call("to find the engine's directory", DockerConnection::storageDirectory);
    }

    /** A container with a file system of its own has had all of its space from the start. */
    @Override
    public Map<String, DiskPressureGuard.Amount> measure() throws InstanceException {
        return measure(instance -> !disks.confines(instance));
    }

    /** Returns the size and the number of the files of the selected containers, by instance id. Slow. */
    public Map<String, DiskPressureGuard.Amount> measure(Predicate<String> selected) throws InstanceException {
        return access.call(
                "to measure the disk usage of containers",
                docker -> docker.readEach(
                        node,
                        Listed.ALL,
                        (instance, _) -> selected.test(instance) && !disks.isUnavailable(instance)
                                ? Optional.of(measure(instance, docker.inspect(instance)))
                                : Optional.empty()));
    }

    /** Returns the bytes that a copy of a container's files takes, its image's {@code VOLUME}s included. */
    long copiedBytes(String instance) throws InstanceException {
        return access.call("to measure the container's files", docker -> {
            JsonNode container = docker.inspect(instance);
            return apparentBytes(paths(instance, container)) + unseenBytes(instance, container);
        });
    }

    /** Returns the bytes that a copy of what a container has added to its root directory takes. */
    long copiedRootBytes(String instance) throws IOException {
        JsonNode container = access.inspect(instance);
        return apparentBytes(List.of(root(container))) + unseenBytes(instance, container);
    }

    /** A copy fills the holes of sparse files. Their sum can exceed 64 bits, and du then prints a word. */
    private long apparentBytes(List<String> paths) throws IOException {
        String script = """
                du -scx --apparent-size -B1M "$@" 2>/dev/null |
                    awk 'END { print ($1 ~ /^[0-9]*$/ && $1 < 1e9 ? $1 : "1000000000") }'
                """;
        return number(script, paths.stream()) << 20;
    }

    private static String root(JsonNode container) {
        return upperDirectory(container)
                .orElse("/proc/%d/root/".formatted(container.at("/State/Pid").asLong(0)));
    }

    private List<String> paths(String instance, JsonNode container) throws IOException {
        List<String> paths = new ArrayList<>(runtimeFiles(container));
        if (disks.confines(instance)) {
            disks.directories(instance).forEach(path -> paths.add(path.toString()));
        } else {
            paths.add(root(container));
        }
        ContainerRoots.anonymousVolumes(container).values().stream()
                .filter(data -> !Files.isSymbolicLink(data.resolveSibling("")))
                .forEach(data -> paths.add(data.toString()));
        return paths;
    }

    private DiskPressureGuard.Amount measure(String instance, JsonNode container) throws IOException {
        long pid = container.at("/State/Pid").asLong(0);
        List<String> paths = paths(instance, container);
        long deleted = pid == 0 || disks.confines(instance)
                ? 0
                : deletedBytes(container.required("Id").asString());
        return new DiskPressureGuard.Amount(
                du("-B1", paths) + deleted + unseenBytes(instance, container), du("--inodes", paths));
    }

    /** Returns the files that the engine has generated for a container, and has mounted writable. */
    private static List<String> runtimeFiles(JsonNode container) {
        String hostname = container.path("HostnamePath").asString("");
        return Stream.of("hostname", "hosts", "resolv.conf", ".containerenv")
                .map(Path.of(hostname)::resolveSibling)
                // An instance may mount a file of its own there.
                .filter(file -> hostname.contains(container.required("Id").asString()) && Files.isRegularFile(file))
                .map(Path::toString)
                .toList();
    }

    /** Kills the containers whose generated files take more bytes, empties those files, and returns the instances. */
    Set<String> emptyRuntimeFilesOver(long bytes) throws InstanceException {
        Map<String, List<String>> oversized = access.call(
                "to measure the files of containers",
                docker -> docker.readEach(node, Listed.ALL, (instance, _) -> {
                    List<String> files =
                            disks.isUnavailable(instance) ? List.of() : runtimeFiles(docker.inspect(instance));
                    return !files.isEmpty() && du("-B1", files) > bytes ? Optional.of(files) : Optional.empty();
                }));
        for (Map.Entry<String, List<String>> each : oversized.entrySet()) {
            kill(each.getKey());
            programs.tryRun(Stream.concat(Stream.of("truncate", "-cs0"), each.getValue().stream())
                    .toArray(String[]::new));
        }
        return oversized.keySet();
    }

    /** Files that vanish meanwhile make du fail, but its total is still right. */
    private long du(String unit, List<String> paths) throws IOException {
        return number("du -scx \"$@\" 2>/dev/null | tail -n 1", Stream.concat(Stream.of(unit), paths.stream()));
    }

    /** A deleted file keeps its blocks for as long as it is open or mapped. Shared memory looks like such a file. */
    private long deletedBytes(String container) throws IOException {
        List<String> threads = new ControlGroups(Path.of("/sys/fs/cgroup")).threads(container);
        String script = """
                for thread; do echo "/proc/$thread/fd" "/proc/$thread/map_files"; done |
                    xargs -r sh -c 'find -L "$@" -maxdepth 1 -type f -links 0 -printf "%D:%i %p\\n"' sh 2>/dev/null |
                    awk '!seen[$1]++ { print $2 }' | xargs -r stat -f -c '%T %n' 2>/dev/null |
                    awk '$1 != "tmpfs" && $1 != "hugetlbfs" { print $NF }' | xargs -r stat -L -c %b 2>/dev/null |
                    awk '{ sum += $1 } END { printf "%.0f", sum }'
                """;
        return BLOCK_BYTES * number(script, threads.stream());
    }

    private long number(String script, Stream<String> arguments) throws IOException {
        return KernelFiles.numbers(
                programs.output(Stream.concat(Stream.of("sh", "-c", script, "sh"), arguments)
                        .toArray(String[]::new)),
                0,
                1)[0];
    }

    /**
     * The engine may need disk space to stop a container, so this sends the signal itself. It waits for the end,
     * because only that frees the space of deleted files.
     */
    @Override
    public void kill(String instance) throws InstanceException {
        Optional<ProcessHandle> first = firstProcess(instance);
        first.ifPresent(ProcessHandle::destroyForcibly);
        for (int polls = 0;
                polls < EXIT_POLLS && first.filter(ProcessHandle::isAlive).isPresent();
                polls++) {
            TaskRunner.pause(EXIT_POLL_INTERVAL);
        }
    }

    /** Podman's monitor names its container, so an engine that hangs need not be asked. */
    private Optional<ProcessHandle> firstProcess(String instance) throws InstanceException {
        Optional<ProcessHandle> monitored = ProcessHandle.allProcesses()
                .filter(process -> isMonitorOf(process, DockerConnection.name(instance)))
                .flatMap(ProcessHandle::children)
                .filter(child -> !isOnHost(child))
                .findFirst();
        if (monitored.isPresent()) {
            return monitored;
        }
        long pid = access.call(
                "to inspect the container",
                docker -> docker.inspect(instance).at("/State/Pid").asLong(0));
        return pid > 1 ? ProcessHandle.of(pid) : Optional.empty();
    }

    /** A command in a container has a monitor too, and a container's process can pose as one. */
    private static boolean isMonitorOf(ProcessHandle process, String container) {
        String command = KernelFiles.read(Path.of("/proc/" + process.pid() + "/cmdline"), 16 << 10);
        return command.matches("(?s)[^\0]*conmon\0.*")
                && command.contains("\0-n\0" + container + "\0")
                && !command.contains("\0--exec-process-spec")
                && isOnHost(process);
    }

    private static boolean isOnHost(ProcessHandle process) {
        try {
            return Files.isSameFile(Path.of("/proc/" + process.pid() + "/ns/pid"), Path.of("/proc/self/ns/pid"));
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the disk space of a container's own files, with the engine's volumes. */
    long ownBytes(String instance) throws IOException {
        JsonNode container = access.inspect(instance);
        return du("-B1", paths(instance, container)) + unseenBytes(instance, container);
    }
}
