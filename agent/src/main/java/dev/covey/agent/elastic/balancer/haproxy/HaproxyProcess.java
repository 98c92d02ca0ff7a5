package dev.covey.agent.elastic.balancer.haproxy;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.pki.Sha256Digests;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Starts, reloads and stops the HAProxy of one load balancer. It keeps no state: the process tells which configuration
 * it runs, so a new agent adopts it by asking. Blocks; for one thread.
 */
final class HaproxyProcess {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration START_POLL = Duration.ofMillis(20);

    private final Path program;
    private final Path directory;
    private final Path certificates;
    private final Clock clock;
    private final ManagedDaemon daemon;
    private final HaproxyRuntimeApi api;

    HaproxyProcess(Path program, Path directory, Clock clock) {
        this.program = program;
        this.directory = directory.toAbsolutePath();
        this.certificates = this.directory.resolve("certificates");
        this.clock = clock;
        this.daemon = new ManagedDaemon("haproxy", directory);
        this.api = new HaproxyRuntimeApi(daemon.runDirectory().resolve("api"));
    }

    HaproxyRuntimeApi api() {
        return api;
    }

    /** A digest of everything that HAProxy cannot change at run time. */
    String fingerprint(BalancerItem balancer) {
        StringBuilder all = new StringBuilder(HaproxyConfig.text(balancer, List.of(), api.socket(), certificates));
        balancer.getCertificatesList().forEach(each -> all.append(each.getChain()));
        return Sha256Digests.hex(all.toString());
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
        List<String> arguments =
                new ArrayList<>(List.of("-db", "-f", write(balancer, healthy).toString()));
        Optional<ProcessHandle> previous = serving();
        previous.ifPresent(
                old -> arguments.addAll(List.of("-x", api.socket().toString(), "-sf", Long.toString(old.pid()))));
        Process started = daemon.start(program, arguments, Map.of());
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
            new ProcessBuilder("/bin/sh", "-c", "kill -USR1 " + serving.get().pid())
                    .start()
                    .onExit()
                    .join();
        }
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

    private Path write(BalancerItem balancer, List<HaproxyRuntimeApi.Server> healthy) throws IOException {
        SecretFile.ensurePrivateDirectory(directory);
        writeCertificates(balancer);
        String text = HaproxyConfig.text(balancer, healthy, api.socket(), certificates)
                + "global\n    description "
                + fingerprint(balancer)
                + "\n";
        Path file = directory.resolve("haproxy.cfg");
        SecretFile.write(file, text.getBytes(StandardCharsets.UTF_8));
        return file;
    }

    /** HAProxy loads the whole directory, so other files are deleted. */
    private void writeCertificates(BalancerItem balancer) throws IOException {
        SecretFile.ensurePrivateDirectory(certificates);
        Set<String> kept = new HashSet<>();
        for (CertificateItem each : balancer.getCertificatesList()) {
            String name = each.getId() + ".pem";
            String both = each.getChain().strip() + "\n" + each.getKey().strip() + "\n";
            SecretFile.write(certificates.resolve(name), both.getBytes(StandardCharsets.UTF_8));
            kept.add(name);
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
        List<String> lines = Files.readAllLines(daemon.log(), StandardCharsets.ISO_8859_1);
        return lines.stream()
                .filter(line -> line.contains("[ALERT]"))
                .findFirst()
                .map(line -> line.replaceFirst("^\\[ALERT]\\s*\\([0-9]+\\)\\s*:\\s*", ""))
                .orElse(lines.isEmpty() ? "" : lines.getLast());
    }
}
