package dev.covey.node.support;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.doctor.DoctorChecks;
import dev.covey.node.doctor.LocalStatus;
import dev.covey.node.program.BuildVersion;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.StoreDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;

/**
 * Collects a node's logs, its machine's state and what a master says of the cluster into a ZIP archive. It reads no
 * keys, database files, configuration files, users or output of instances. Blocks; for one thread.
 *
 * @param api supplies the client of a master, or throws if there is none
 * @param timeout how long the diagnosis waits for each master
 */
public record SupportBundle(DataDirectory directory, Supplier<ApiClient> api, Clock clock, Duration timeout) {
    private static final int MAX_LOG_BYTES = 4 << 20;
    private static final int MAX_LOGS_A_FOLDER = 32;

    private static final List<String> RESOURCES = List.of("""
            nodes masters events operations certificates backups upgrade time firewall inbounds routes split-lists exits
            instances instance-failures volumes pools backup-repositories networks loadbalancers domains webhooks
            """.strip().split("\\s+"));

    /** Process lists leave out arguments, and the rule set the elements of sets, which may be users' addresses. */
    private static final Map<String, String> COMMANDS = Map.of(
            "system", "uname -a; cat /etc/os-release; uptime; nproc; cat /proc/meminfo; grep -rs . /proc/pressure",
            "disks", "df -lh; df -li",
            "processes", "ps -e -o pid,ppid,user,stat,etime,pcpu,rss,comm",
            "network", "ip address; ip route; ip -6 route; ss -ltunp",
            "nftables", "nft --terse list ruleset",
            "kernel-errors", "dmesg --ctime --level=emerg,alert,crit,err",
            "journal", "journalctl --utc --no-pager -n 10000 -u 'covey*.service' -t covey -t systemd");

    /**
     * What a bundle holds.
     *
     * @param missing each file that is left out, with the reason
     */
    public record Contents(List<String> files, List<String> missing) {}

    /** Writes the archive, and leaves the stream open. Throws only if the stream fails. */
    public Contents writeTo(OutputStream out) throws IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        BundleWriter bundle = new BundleWriter(zip, new SecretRedactor(localSecrets()));
        bundle.json("node.json", () -> Json.readTree(Files.readAllBytes(directory.nodeFile())));
        bundle.json(
                "doctor.json", () -> Json.tree(Map.of("items", new DoctorChecks(directory, clock, timeout).examine())));
        if (directory.inUse()) {
            bundle.json("status.json", () -> Json.tree(new LocalStatus(clock).examine(directory.root(), timeout)));
        }
        cluster(bundle);
        logs(bundle);
        machine(bundle);
        Contents contents = bundle.contents();
        bundle.json(
                "bundle.json",
                () -> Json.tree(contents)
                        .put("version", BuildVersion.text())
                        .put("createdAt", clock.instant().toString()));
        zip.finish();
        return contents;
    }

    private List<String> localSecrets() {
        List<String> secrets = new ArrayList<>();
        ApiTarget.local(directory.root()).map(ApiTarget::token).ifPresent(secrets::add);
        try {
            secrets.add(Files.readString(directory.adminPassword()).strip());
        } catch (IOException e) {
            // It is deleted at the first login.
        }
        return secrets.stream().filter(secret -> !secret.isEmpty()).toList();
    }

    /** Metrics need no quorum. A master that does not give them would only make every other request wait. */
    private void cluster(BundleWriter bundle) throws IOException {
        if (bundle.text(
                "cluster/metrics.txt",
                () -> new String(api.get().get("/metrics").body(), StandardCharsets.UTF_8))) {
            bundle.json("cluster/clusters.json", () -> api.get().list("/v1/clusters"));
            for (String name : RESOURCES) {
                bundle.json("cluster/" + name + ".json", () -> api.get().list("/v1/clusters/self/" + name));
            }
        }
    }

    private void logs(BundleWriter bundle) throws IOException {
        List<Path> logs = new ArrayList<>(find(directory.log(), ".*\\.(log|log\\.1|out)"));
        logs.addAll(find(new StoreDirectory(directory.store()).log(), ".*"));
        for (Path daemons : List.of(
                directory.vpnCore(),
                directory.agent().resolve("balancers"),
                directory.agent().resolve("floating"),
                directory.guests().resolve("machines"))) {
            logs.addAll(find(daemons, "daemon\\.log"));
        }
        for (Path log : logs) {
            boolean core = log.startsWith(directory.vpnCore());
            bundle.text(
                    "logs/" + directory.root().relativize(log),
                    () -> core ? SecretRedactor.withoutUuids(tail(log)) : tail(log));
        }
    }

    /** Follows no symlinks: a confined daemon could point one at a key. */
    private static List<Path> find(Path top, String names) {
        try (Stream<Path> found = Files.find(
                top,
                2,
                (path, attributes) -> attributes.isRegularFile()
                        && String.valueOf(path.getFileName()).matches(names))) {
            return found.sorted().limit(MAX_LOGS_A_FOLDER).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // This node does not run such a daemon.
        }
    }

    /** Drops a line that is cut, because the rest of a secret would not be recognized. */
    private static String tail(Path log) throws IOException {
        try (SeekableByteChannel file = Files.newByteChannel(log, LinkOption.NOFOLLOW_LINKS)) {
            long start = Math.max(0, file.size() - MAX_LOG_BYTES);
            byte[] bytes = Channels.newInputStream(file.position(start)).readNBytes(MAX_LOG_BYTES);
            String text = new String(bytes, StandardCharsets.UTF_8);
            return start == 0 ? text : text.replaceFirst("^[^\n]*\n?", "");
        }
    }

    private static void machine(BundleWriter bundle) throws IOException {
        HostPrograms programs = HostPrograms.system();
        for (var command : new TreeMap<>(COMMANDS).entrySet()) {
            // Drops the first line, which is empty or cut.
            String script = "PATH=$PATH:/usr/sbin:/sbin; { echo; %s; } 2>&1 | tail -c 1000000 | tail -n +2"
                    .formatted(command.getValue());
            bundle.text(
                    "machine/" + command.getKey() + ".txt",
                    () -> programs.within(TimeLimit.of(Duration.ofSeconds(10))).output("sh", "-c", script));
        }
    }
}
