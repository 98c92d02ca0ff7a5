package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Starts, reloads and stops one HAProxy. This class keeps no state. The process reports which configuration it runs, so
 * a restarted agent can query the process and adopt it. Blocks; for one thread.
 */
final class HaproxyProcess {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration START_POLL = Duration.ofMillis(20);

    /** By default, glibc would return HAProxy's buffers to the kernel and fault them in again between requests. */
    private static final Map<String, String> ENVIRONMENT =
            Map.of("GLIBC_TUNABLES", "glibc.malloc.trim_threshold=" + (16 << 20));

    private final Supplier<Path> program;
    private final Path directory;
    private final Path certificates;
    private final Clock clock;
    private final ManagedDaemon daemon;
    private final HaproxyRuntimeApi api;
    private final DeadPeerDetector deadPeers;

    HaproxyProcess(Supplier<Path> program, Path directory, Clock clock) {
        this.program = program;
        this.directory = directory.toAbsolutePath();
        this.certificates = this.directory.resolve("certificates");
        this.clock = clock;
        this.daemon = new ManagedDaemon("haproxy", directory);
        this.api = new HaproxyRuntimeApi(daemon.runDirectory().resolve("api"));
        this.deadPeers = new DeadPeerDetector(daemon, api);
    }

    HaproxyRuntimeApi api() {
        return api;
    }

    DeadPeerDetector deadPeers() {
        return deadPeers;
    }

    /** A digest of everything that HAProxy cannot change at run time. */
    String fingerprint(BalancerItem balancer) {
        return files(balancer, List.of()).fingerprint();
    }

    private HaproxyFiles files(BalancerItem balancer, List<HaproxyRuntimeApi.Server> healthy) {
        return new HaproxyFiles(
                HaproxyConfig.text(balancer, healthy, api.socket(), certificates),
                Map.of(),
                balancer.getCertificatesList());
    }

    /** The directory of the configuration file and its maps. */
    Path directory() {
        return directory;
    }

    /** The file of the certificate with an id. */
    Path certificate(String id) {
        return certificates.resolve(id + ".pem");
    }

    /** The fingerprint of the process that accepts connections; empty if none does. */
    Optional<String> runningFingerprint() throws IOException {
        daemon.trimLog();
        return api.info("description");
    }

    /** How many processes run, including those that only finish their connections. */
    int count() {
        return daemon.processes().size();
    }

    /**
     * Starts a process. It takes over the ports of the one that serves, which exits after its last connection
     * (management guide, section 4).
     *
     * @param healthy servers that get requests at once
     */
    void start(BalancerItem balancer, List<HaproxyRuntimeApi.Server> healthy)
            throws IOException, LoadBalancerException {
        start(files(balancer, healthy), fingerprint(balancer));
    }

    /** Starts a process that reads these files and has this fingerprint, in the same way. */
    void start(HaproxyFiles files, String fingerprint) throws IOException, LoadBalancerException {
        List<String> arguments =
                new ArrayList<>(List.of("-db", "-f", write(files, fingerprint).toString()));
        Optional<ProcessHandle> previous = serving();
        previous.ifPresent(
                old -> arguments.addAll(List.of("-x", api.socket().toString(), "-sf", Long.toString(old.pid()))));
        Process started = daemon.start(program.get(), arguments, ENVIRONMENT);
        long since = clock.nanos();
        while (!hasTakenOver(previous)) {
            if (!started.isAlive() || clock.since(since).compareTo(START_TIMEOUT) > 0) {
                started.destroyForcibly();
                throw new LoadBalancerException("HAProxy does not start. " + startFailure());
            }
            TaskRunner.pause(START_POLL);
        }
    }

    /** Closes the ports; the process exits after its last connection. */
    void stopGracefully() throws IOException {
        Optional<ProcessHandle> serving = serving();
        if (serving.isPresent()) {
            // Java can send only SIGTERM and SIGKILL.
            HostPrograms.system()
                    .tryRun("/bin/sh", "-c", "kill -USR1 " + serving.get().pid());
        }
    }

    /** Ends the oldest processes beyond {@code kept}, except the serving one and those younger than {@code grace}. */
    void endOldest(int kept, Duration grace) throws IOException {
        Optional<ProcessHandle> serving = serving();
        Instant now = clock.instant();
        Function<ProcessHandle, Instant> started =
                each -> each.info().startInstant().orElse(now);
        daemon.processes().stream()
                .sorted(Comparator.comparing(started).reversed())
                .skip(kept)
                .filter(each -> !serving.equals(Optional.of(each)))
                .filter(each -> started.apply(each).plus(grace).isBefore(now))
                .forEach(ProcessHandle::destroy);
    }

    /** Stops all processes at once and deletes their files. */
    void remove() throws IOException {
        daemon.remove();
    }

    /** The pid comes from a program that faces the network, so it is verified. */
    private Optional<ProcessHandle> serving() throws IOException {
        return api.process().filter(daemon::runs);
    }

    private boolean hasTakenOver(Optional<ProcessHandle> previous) {
        try {
            Optional<ProcessHandle> now = serving();
            return now.isPresent() && !now.equals(previous);
        } catch (IOException e) {
            // It opens its socket before it finds that a port is taken.
            return false;
        }
    }

    private Path write(HaproxyFiles files, String fingerprint) throws IOException {
        SecretFile.ensurePrivateDirectory(directory);
        writeCertificates(files.certificates());
        for (Map.Entry<String, String> map : files.maps().entrySet()) {
            writeIfChanged(directory.resolve(map.getKey()), map.getValue());
        }
        writeIfChanged(directory.resolve(HaproxyConfig.SCRIPT_FILE), HaproxyConfig.SCRIPT);
        Path file = directory.resolve("haproxy.cfg");
        writeIfChanged(file, files.text() + "global\n    description " + fingerprint + "\n");
        return file;
    }

    /** Each write is synced, and a reload leaves most of the files of many sites as they are. */
    private static void writeIfChanged(Path file, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        boolean same = Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.size(file) == content.length
                && Arrays.equals(Files.readAllBytes(file), content);
        if (!same) {
            SecretFile.write(file, content);
        }
    }

    /** HAProxy loads the whole directory, so other files are deleted. */
    private void writeCertificates(List<CertificateItem> all) throws IOException {
        SecretFile.ensurePrivateDirectory(certificates);
        Set<String> kept = new HashSet<>();
        for (CertificateItem each : all) {
            Path file = certificate(each.getId());
            writeIfChanged(file, each.getChain().strip() + "\n" + each.getKey().strip() + "\n");
            kept.add(file.getFileName().toString());
        }
        String[] there = certificates.toFile().list();
        for (String name : there == null ? new String[0] : there) {
            if (!kept.contains(name)) {
                SecretFile.delete(certificates.resolve(name));
            }
        }
    }

    /** HAProxy's first alert, such as a port that is taken, or else the launcher's error. */
    private String startFailure() throws IOException {
        String log = Files.readString(daemon.log(), StandardCharsets.ISO_8859_1);
        // HAProxy 3.0 continues an alert on indented lines.
        List<String> lines = log.replaceAll("\\s*\\n[ \\t]+", " ").lines().toList();
        return lines.stream()
                .filter(line -> line.contains("[ALERT]"))
                .findFirst()
                .map(line -> line.replaceFirst("^\\[ALERT]\\s*\\([0-9]+\\)\\s*:\\s*", ""))
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }
}
