package dev.covey.e2e.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Measures: {@code [NAME...] [--quick] [-o json]}. */
public final class BenchMain {

    private static final List<String> ALL = List.of(
            "start",
            "peers",
            "store",
            "failover",
            "distance",
            "membership",
            "scale",
            "scheduler",
            "elastic",
            "rollout",
            "in-place",
            "balancer",
            "vpn",
            "files",
            "import",
            "migration",
            "volumes",
            "protection",
            "containers",
            "logs",
            "applications");

    /** Parts of benchmarks that can also run alone. */
    private static final List<String> PARTS = List.of(
            "failover/instance",
            "scale/workers",
            "scale/users",
            "scale/lists",
            "scale/agents",
            "volumes/backups",
            "applications/deploys",
            "applications/balancer");

    private BenchMain() {}

    /** What to measure, or nothing for all; then the options. */
    public static void main(String[] arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean json = words.remove("json") && words.remove("-o");
        BenchReport report = new BenchReport(words.remove("--quick"), json);
        if (!words.stream().allMatch(word -> ALL.contains(word) || PARTS.contains(word))) {
            System.err.println("Give any of " + ALL + ", " + PARTS + ", --quick, -o json; not " + words);

            System.exit(2);
        }
        if (!PlainEtcd.isInstalled()
                && (words.isEmpty()
                        || words.stream().anyMatch(Set.of("start", "store", "failover", "files")::contains))) {
            report.say("etcd and its benchmark could not be built: our figures alone.");
        }
        // A measurement that fails or is interrupted leaves no servers behind.
        Runtime.getRuntime().addShutdownHook(new Thread(BenchMain::killServers));
        String peer = "";
        for (String name : words.isEmpty() ? ALL : words) {
            if (!peer.equals(peerOf(name))) {
                peer = peerOf(name);
                report.say(BenchResult.header(peer));
            }
            measure(name, report);
        }
        report.end();
        System.exit(0);
    }

    private static String peerOf(String benchmark) {
        return switch (benchmark) {
            case "migration" -> "QEMU";
            case "peers", "volumes", "volumes/backups" -> "peer";
            case "protection" -> "unprotected";
            case "balancer", "applications/balancer" -> "HAProxy";
            case "vpn" -> "Xray";
            case "containers", "applications", "applications/deploys" -> "Podman";
            case "logs" -> "grep";
            default -> "etcd";
        };
    }

    private static void killServers() {
        ProcessHandle.current()
                .descendants()
                .filter(process -> process.info()
                        .command()
                        .orElse("")
                        .matches(".*(java|etcd|xray|haproxy|openssl|nomad|kube-apiserver)"))
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static void measure(String name, BenchReport report) throws IOException {
        switch (name) {
            case "peers" -> new PeersBench(report).run();
            case "store" -> new StoreBench(report).run();
            case "failover" -> {
                new FailoverBench(report).run();
                new InstanceBench(report).run();
            }
            case "failover/instance" -> new InstanceBench(report).run();
            case "distance" -> new DistanceBench(report).run();
            case "membership" -> new MembershipBench(report).run();
            case "elastic" -> new ElasticBench(report).growth();
            case "in-place" -> new ElasticBench(report).updatesInPlace();
            case "rollout" -> new ElasticBench(report).rollouts();
            case "balancer" -> {
                new BalancerBench(report).run();
                new BalancerBench(report).runAcrossZones(DistanceBench.ROUND_TRIP);
            }
            case "vpn" -> new VpnBench(report).run();
            case "scheduler" -> new SchedulerBench(report).run();

            case "files" -> new ConfigFilesBench(report).run();
            case "import" -> ImportBench.run(report);
            case "migration" -> new MigrationBench(report).run();
            case "volumes" -> {
                new VolumeBench(report).run();
                new BackupBench(report).run();
            }
            case "volumes/backups" -> new BackupBench(report).run();
            case "protection" -> new ProtectionBench(report).run();
            case "containers" -> new ContainersBench(report).run();
            case "logs" -> new LogsBench(report).run();
            case "applications" -> {
                new ApplicationsBench(report).run();
                report.say(BenchResult.header(peerOf("balancer")));
                new BalancerBench(report).run();
            }
            case "applications/deploys" -> new ApplicationsBench(report).run();
            case "applications/balancer" -> new BalancerBench(report).run();
            case "start" -> new StartBench(report).run();
            case "scale" -> {
                WorkersBench.run(report);
                new SubscriptionBench(report).run();
                UserListsBench.run(report);
                AgentsBench.run(report);
            }
            case "scale/workers" -> WorkersBench.run(report);
            case "scale/users" -> new SubscriptionBench(report).run();
            case "scale/lists" -> UserListsBench.run(report);
            case "scale/agents" -> AgentsBench.run(report);
            default -> throw new IllegalArgumentException(name);
        }
    }
}
