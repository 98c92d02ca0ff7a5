package dev.covey.agent.platform.process;

import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Starts, finds and stops the processes of one long-running program.
 *
 * <p>The program outlives the agent. If the agent is root, the program runs as its own user with
 * {@code CAP_NET_BIND_SERVICE} only, unless it names other capabilities. The program sees the system's programs,
 * {@code /etc} and its directory at their usual paths, and can write only to {@link #runDirectory}.
 *
 * <p>A process is recognised by its working directory, so there is no pid file that could be stale or copied. Methods
 * block and are thread-safe.
 */
public final class ManagedDaemon {
    private static final String LOG_FILE = "daemon.log";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration STOP_POLL = Duration.ofMillis(10);
    private static final long MAX_LOG_BYTES = 1 << 20;
    private static final int MAX_DEPTH = 3;

    /**
     * A daemon would inherit the node's protection. When memory runs out, it must go before the node and its database.
     */
    private static final List<String> ORDINARY_OOM_SCORE =
            List.of("/bin/sh", "-c", "echo 0 2>/dev/null >/proc/self/oom_score_adj; exec \"$@\"", "sh");

    private final String name;
    private final Path directory;
    private final List<String> capabilities;

    /**
     * Creates a handle; touches nothing.
     *
     * @param name names the systemd unit, such as {@code haproxy}
     * @param directory belongs to this daemon alone; it can read what is there when it starts
     */
    public ManagedDaemon(String name, Path directory) {
        this(name, directory, List.of("net_bind_service"));
    }

    /** Creates a handle for a daemon with these capabilities, as {@code setpriv} names them. */
    public ManagedDaemon(String name, Path directory, List<String> capabilities) {
        this.capabilities = List.copyOf(capabilities);
        this.name = name;
        this.directory = directory.toAbsolutePath();
    }

    /** Stops every daemon whose directory is at most three levels below {@code parent}. */
    public static void stopAll(Path parent) {
        if (!Files.isDirectory(parent)) {
            return;
        }
        try (Stream<Path> found =
                Files.find(parent.toRealPath(), MAX_DEPTH, (path, _) -> Files.exists(path.resolve(LOG_FILE)))) {
            found.toList().forEach(path -> new ManagedDaemon("", path).stop());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the working directory, for the daemon's sockets. The daemon controls its contents, so the agent must not
     * write files there.
     */
    public Path runDirectory() {
        return directory.resolve("run");
    }

    /** Returns the file with the output of the process that was started last. */
    public Path log() {
        return directory.resolve(LOG_FILE);
    }

    /**
     * Starts a process beside those that run already. It may signal them: they share a user.
     *
     * @param environment added to an environment that has only {@code PATH}
     * @param properties settings of its systemd unit, such as {@code MemoryMax=1G}
     */
    public Process start(Path program, List<String> arguments, Map<String, String> environment, String... properties)
            throws IOException {
        SecretFile.ensurePrivateDirectory(runDirectory());
        Files.deleteIfExists(log());
        Path executable = program.toRealPath();
        List<String> command = new ArrayList<>(ORDINARY_OOM_SCORE);
        if (DaemonSandbox.isAvailable()) {
            command.addAll(new DaemonSandbox(directory, capabilities).prepare(executable));
        }
        command.add(executable.toString());
        command.addAll(arguments);
        return ExternalProgram.of(DetachedCommand.of(name, command, properties))
                .directory(runDirectory())
                .inputFrom(Path.of("/dev/null"))
                .outputTo(Redirect.appendTo(log().toFile()))
                .clearVariables()
                .variables(Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"))
                .variables(environment)
                .startService();
    }

    /** Returns the variable for {@link #start} that gives the daemon these device files. */
    public static Map<String, String> withDevices(List<String> devices) {
        return Map.of("SANDBOX_DEVICES", String.join(" ", devices));
    }

    /** Returns the user id that a daemon will have, for a file that it must write from its start. */
    public int futureUser() throws IOException {
        return new DaemonSandbox(directory, capabilities).user();
    }

    /** Returns the user id of a started daemon; empty if it runs as the agent's user. */
    public OptionalInt ownUser() throws IOException {
        int uid = (Integer) Files.getAttribute(runDirectory(), "unix:uid");
        return DaemonSandbox.isAvailable() && uid != 0 ? OptionalInt.of(uid) : OptionalInt.empty();
    }

    /** Returns the running processes, including those that an earlier agent started. */
    public List<ProcessHandle> processes() {
        return Files.isDirectory(runDirectory())
                ? ProcessHandle.allProcesses().filter(this::runs).toList()
                : List.of();
    }

    /**
     * Returns whether a process is a running one of this daemon. Unlike {@link ProcessHandle#isAlive}, it is false for
     * a zombie, and while the sandbox is being set up.
     */
    public boolean runs(ProcessHandle process) {
        Path proc = Path.of("/proc", Long.toString(process.pid()));
        try {
            if (!Files.isSameFile(proc.resolve("cwd"), runDirectory())) {
                return false;
            }
            // An administrator's shell in this directory has a terminal; see proc_pid_stat(5).
            return stat(process)[4].equals("0");
        } catch (IOException e) {
            return false;
        }
    }

    /** An exiting process loses its working directory before it releases its ports and locks. */
    private static boolean holdsFiles(ProcessHandle process) {
        try {
            String[] stat = stat(process);
            boolean zombieWithoutThreads = stat[0].equals("Z") && stat[17].equals("1");
            return process.isAlive() && !zombieWithoutThreads;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the exit code of a process that has failed and was not reaped yet, in the form of
     * {@link Process#exitValue}. A process cannot be reaped until each of its threads has finished its disk I/O.
     *
     * @return empty if the process is running, has succeeded or is gone
     */
    public static OptionalInt failureBeforeReaping(ProcessHandle process) {
        try {
            int status = Integer.parseInt(stat(process)[49].strip()); // exit_code, in the form of waitpid(2)
            int signal = status & 0x7f;
            return status == 0 || !process.isAlive()
                    ? OptionalInt.empty()
                    : OptionalInt.of(signal == 0 ? status >> 8 : 128 + signal);
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    /** Returns the fields of proc_pid_stat(5) after the program's name. */
    private static String[] stat(ProcessHandle process) throws IOException {
        Path file = Path.of("/proc", Long.toString(process.pid()), "stat");
        String stat = Files.readString(file, StandardCharsets.ISO_8859_1);
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    /** Sends SIGTERM to all processes, SIGKILL after three seconds, and waits for their end. */
    public void stop() {
        List<ProcessHandle> processes = processes();
        processes.forEach(ProcessHandle::destroy);
        long polls = STOP_TIMEOUT.dividedBy(STOP_POLL);
        for (int i = 0; i < 2 * polls && processes.stream().anyMatch(ManagedDaemon::holdsFiles); i++) {
            if (i == polls) {
                processes.forEach(ProcessHandle::destroyForcibly);
            }
            TaskRunner.pause(STOP_POLL);
        }
    }

    /** Stops the daemon and deletes its directory. */
    public void remove() throws IOException {
        stop();
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }

    /** Empties a log of more than 1 MiB. The process appends, so it continues at the new end. */
    public void trimLog() throws IOException {
        if (log().toFile().length() > MAX_LOG_BYTES) {
            Files.write(log(), new byte[0]);
        }
    }
}
