package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.ContainerIds;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives new containers a user namespace with {@link ContainerIds}, if the worker supports that. Only a host folder,
 * which an administrator must allow, turns it off: NFS, FUSE and others cannot map the owners of their files.
 *
 * @param environment the agent's environment variables
 * @param proc the directory /proc
 */
record UserNamespaces(Map<String, String> environment, Path proc) {
    private static final String VARIABLE = "COVEY_USER_NAMESPACES";
    private static final String LABEL = "covey.user-namespace";
    private static final String ALL_IDS = "0 0 4294967295";

    /** Podman's Docker API takes a mapping only in this mode. The size leaves it no ids to add from /etc/subuid. */
    private static final String MODE = "auto:uidmapping=0:%1$d:%2$d,gidmapping=0:%1$d:%2$d,size=65536"
            .formatted(ContainerIds.FIRST, ContainerIds.COUNT);

    /** Configures a new container. The label is always set, because an image's own would stand in for it. */
    void configure(DockerConnection docker, InstanceItem instance, ObjectNode container) throws IOException {
        boolean mapped = instance.getHostFoldersCount() == 0 && obstacle().isEmpty() && docker.isPodman();
        container.withObjectProperty("Labels").put(LABEL, String.valueOf(mapped));
        if (mapped) {
            container.withObjectProperty("HostConfig").put("UsernsMode", MODE);
        }
    }

    /** Returns whether a container was created with one. */
    static boolean has(DockerConnection docker, String instance) throws IOException {
        return docker.inspect(instance)
                .at("/Config/Labels/" + LABEL)
                .asString("")
                .equals("true");
    }

    /**
     * Starts a container that has one. Its output pipes belong to the worker's root, so it could not open /dev/stdout,
     * where nginx and many others log. Podman can prepare the process first, which leaves time to allow that.
     */
    void start(DockerConnection docker, String instance) throws IOException {
        try {
            docker.request("POST", "/v4.0.0/libpod/containers/" + DockerConnection.name(instance) + "/init")
                    .send();
            Path files = proc.resolve(docker.inspect(instance).at("/State/Pid").asLong(0) + "/fd");
            for (String pipe : List.of("1", "2")) {
                Files.setPosixFilePermissions(files.resolve(pipe), PosixFilePermissions.fromString("rw-rw-rw-"));
            }
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(304); // its own program may run already, and have any file open there
        }
        docker.container("POST", instance, "/start").send();
    }

    /** Returns the warning of a worker that can give no container one, whatever its engine. */
    List<String> warnings() {
        return obstacle().map(why -> "New containers get no user namespace, because " + why + ".").stream()
                .toList();
    }

    private Optional<String> obstacle() {
        if (environment.getOrDefault(VARIABLE, "").equals("off")) {
            return Optional.of(VARIABLE + " is off");
        }
        if (!"root".equals(System.getProperty("user.name"))) {
            return Optional.of("Covey does not run as root");
        }
        if (!read("sys/user/max_user_namespaces").matches("[1-9][0-9]*")) {
            return Optional.of("the kernel allows none (user.max_user_namespaces)");
        }
        if (!read("self/uid_map").equals(ALL_IDS)) {
            return Optional.of("this worker is in one itself");
        }
        if (!hasUncoveredProc()) {
            return Optional.of("parts of /proc are hidden, as they are in a container");
        }
        if (!environment.containsKey(EngineChoice.VARIABLE) && !hasSharedMounts()) {
            return Optional.of("this worker's mounts are private (run 'mount --make-rshared /' at boot)");
        }
        return Optional.of("volumes would need Linux 5.12 or later")
                .filter(_ -> read("sys/kernel/osrelease").matches("([34]|5\\.([0-9]|1[01]))\\..*"));
    }

    /**
     * Podman cleans up after such a container from a copy of the mount namespace. Unless that reaches the original, as
     * under systemd, the old network stays, and published ports lead to it after the next start.
     */
    private boolean hasSharedMounts() {
        return KernelFiles.read(proc.resolve("1/mountinfo"))
                .lines()
                .anyMatch(line -> line.matches("(\\S+ ){4}/ \\S+ shared:.*"));
    }

    /** A user namespace may mount /proc only if the machine has a mount of it with nothing mounted over its files. */
    private boolean hasUncoveredProc() {
        List<String> lines =
                KernelFiles.read(proc.resolve("1/mountinfo")).lines().toList();
        Set<String> covered = lines.stream()
                .map(line -> line.split(" ", 6))
                .filter(fields -> !fields[4].matches(".*/(binfmt_misc|nfsd)"))
                .map(fields -> fields[1])
                .collect(Collectors.toSet());
        return lines.stream()
                .filter(line -> line.contains(" - proc "))
                .map(line -> line.split(" ", 6))
                .anyMatch(fields -> fields[3].equals("/") && !covered.contains(fields[0]));
    }

    private String read(String file) {
        return words(proc.resolve(file));
    }

    private static String words(Path file) {
        return KernelFiles.read(file).strip().replaceAll("\\s+", " ");
    }

    /** Returns whether {@link #restoreOwner} is right for the files of a process, given by its directory in /proc. */
    static boolean isKnown(Path process) {
        return List.of(ALL_IDS, ContainerIds.MAP).contains(words(process.resolve("uid_map")));
    }

    /** Gives an exported file the owner that it has in its container. Podman and tar(1) write the worker's ids. */
    static void restoreOwner(TarArchiveEntry entry) {
        entry.setUserId(ContainerIds.inside(entry.getLongUserId()));
        entry.setGroupId(ContainerIds.inside(entry.getLongGroupId()));
    }
}
