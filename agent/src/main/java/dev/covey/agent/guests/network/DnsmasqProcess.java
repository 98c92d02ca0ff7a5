package dev.covey.agent.guests.network;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.model.guests.NetworkNames;
import dev.covey.runtime.process.DetachedCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A dnsmasq process that answers with the names of one private network, and forwards other queries to the worker's name
 * servers. It outlives the agent, and the next agent finds it by its directory. Methods block and are not thread-safe.
 *
 * @param directory for its files. It must be in /run, because dnsmasq gives up root and cannot enter the data directory
 */
public record DnsmasqProcess(HostPrograms programs, Path directory) {
    /** How long a client may cache a name. An instance keeps its address, but a new one may take over its name. */
    private static final int TTL_SECONDS = 5;

    /** Returns whether this agent can run it. */
    public static boolean isAvailable(HostPrograms programs) {
        return HostPrograms.isRoot() && programs.find("dnsmasq").isPresent();
    }

    /**
     * Starts the process unless it runs, and gives it the present names.
     *
     * @param hosts in the format of hosts(5)
     * @param options where it listens, and what else it serves; they apply only to a new process
     */
    public void serve(String hosts, List<String> options) throws IOException {
        Optional<ProcessHandle> running = process();
        boolean changed = !names().equals(hosts);
        if (changed) {
            write(hosts);
        }
        if (running.isEmpty()) {
            start(options);
        } else if (changed) {
            programs.output("sh", "-c", "kill -HUP " + running.get().pid());
        }
    }

    /** Returns the names that it was given last; empty if it has got none. */
    String names() throws IOException {
        Path file = directory.resolve("hosts");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private void write(String hosts) throws IOException {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path next = Files.writeString(directory.resolve("hosts.next"), hosts);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-r--r--"));
        Files.move(next, directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** A query for a network's name is never forwarded, not even for an IPv6 address. Clients would wait for it. */
    private void start(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                programs.find("dnsmasq").map(Path::toString).orElse("dnsmasq"),
                "--conf-file=/dev/null",
                "--pid-file=" + directory.resolve("pid"),
                "--no-hosts",
                "--addn-hosts=" + directory.resolve("hosts"),
                "--domain-needed",
                "--local=/%s/".formatted(NetworkNames.DOMAIN),
                "--local-ttl=" + TTL_SECONDS));
        command.addAll(options);
        programs.output(DetachedCommand.of("dnsmasq", command).toArray(String[]::new));
    }

    private Optional<ProcessHandle> process() {
        String pid = KernelFiles.read(directory.resolve("pid")).strip();
        boolean ours = pid.matches("[0-9]{1,9}")
                && KernelFiles.read(Path.of("/proc", pid, "cmdline")).contains(directory.toString());
        return ours ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
    }

    /** Ends the process if it runs, and deletes its directory. */
    public void stop() throws IOException {
        process().ifPresent(ProcessHandle::destroyForcibly);
        for (String file : List.of("pid", "hosts", "hosts.next", "")) {
            Files.deleteIfExists(directory.resolve(file));
        }
    }
}
