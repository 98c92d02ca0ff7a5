package dev.covey.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures: {@code [NAME...] [--quick] [-o json]}. */
public final class Bench {

    private static final List<String> ALL =
            List.of(
                    "start",
                    "store",
                    "failover",
                    "membership",
                    "subscriptions",
                    "scheduler",
                    "elastic",
                    "rollout");

    /** A part of another by itself. */
    private static final String INSTANCE = "failover/instance";

    private Bench() {}

    /** What to measure, or nothing for all; then the options. */
    public static void main(String[] arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean json = words.remove("json") && words.remove("-o");
        Findings findings = new Findings(words.remove("--quick"), json);
        if (!words.stream().allMatch(word -> ALL.contains(word) || word.equals(INSTANCE))) {
            System.err.println("Expected any of " + ALL + ", --quick, -o json; found " + words);

            System.exit(2);
        }
        if (!PlainEtcd.isInstalled()) {
            findings.say("etcd and its benchmark could not be built: our figures alone.");
        }
        // A measurement that fails or is interrupted leaves no servers behind.
        Runtime.getRuntime().addShutdownHook(new Thread(Bench::killServers));
        findings.say(Figure.header());
        for (String name : words.isEmpty() ? ALL : words) {
            measure(name, findings);
        }
        findings.end();
        System.exit(0);
    }

    private static void killServers() {
        ProcessHandle.current()
                .descendants()
                .filter(
                        process ->
                                process.info().command().orElse("").matches(".*(java|etcd|xray)"))
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static void measure(String name, Findings findings) throws IOException {
        switch (name) {
            case "store" -> new StoreBench(findings).run();
            case "failover" -> {
                new FailoverBench(findings).run();
                new InstanceBench(findings).run();
            }
            case INSTANCE -> new InstanceBench(findings).run();
            case "membership" -> new MembershipBench(findings).run();
            case "elastic" -> new ElasticBench(findings).growth();
            case "rollout" -> new ElasticBench(findings).rollouts();
            case "scheduler" -> new SchedulerBench(findings).run();

            case "start" -> new StartBench(findings).run();
            case "subscriptions" -> new SubscriptionBench(findings).run();
            default -> throw new IllegalArgumentException(name);
        }
    }
}
