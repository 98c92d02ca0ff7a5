package dev.covey.e2e.bench;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures what people wait for while machines come, go and change places. Clients write through all masters meanwhile;
 * a gap is the longest time in which none of them succeeded.
 */
final class MembershipBench {

    /** Writes that came before what is measured. */
    private static final int SETTLED = 100;

    private static final int LATER = 50;

    /** From a master to the middle: twice there and twice back makes 50 ms between two masters. */
    private static final Duration HALF_WAY = Duration.ofNanos(12_500_000);

    private final BenchReport report;

    MembershipBench(BenchReport report) {
        this.report = report;
    }

    void run() {
        try (TwoNetworkLab lab = new TwoNetworkLab()) {
            LabHost one = lab.host("one", 1);
            TwoNetworkLab.start(one, "create bench --no-worker" + links(1));
            joins(lab, one);
            LabHost two = lab.host("two", 2);
            LabHost three = lab.host("three", 3);
            join(one, two, 2, "master");
            join(one, three, 3, "master");
            voters(one, 3);
            TwoNetworkLab.covey(one, "route create bench");
            TwoNetworkLab.covey(one, "user create anna --route bench");
            String token = TwoNetworkLab.covey(one, "token create bench --role admin");
            LabHost clients = lab.host("clients", 9);
            Writing writing = new Writing(clients, token);
            link(one, writing);
            zones(List.of(one, two, three), writing);
            swap(lab, one, writing);
        }
    }

    private static String links(int number) {
        return " --link0 10.77.0.%d,priority=20 --link1 %s".formatted(number, TwoNetworkLab.second(number));
    }

    private static double join(LabHost one, LabHost host, int number, String role) {
        String string = TwoNetworkLab.covey(one, "join-info --role " + role);
        return TwoNetworkLab.start(host, "join --node-name " + host.name() + links(number) + " " + string);
    }

    private static void voters(LabHost one, int count) {
        TwoNetworkLab.until(() ->
                TwoNetworkLab.document(one, "quorum show").at("/quorum/reached").asInt() == count);
    }

    private void joins(TwoNetworkLab lab, LabHost one) {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < report.times(3, 7); i++) {
            LabHost host = lab.host("worker" + i, 20 + i);
            millis.add(join(one, host, 20 + i, "worker"));
            host.powerOff();
        }
        report.publish(BenchResult.free("join/ready", BenchReport.middle(millis), "ms"));
    }

    /** Clients write while something happens. */
    private record Writing(LabHost from, String token) {

        double gap(Runnable event) {
            List<String> masters = List.of(TwoNetworkLab.second(1), TwoNetworkLab.second(2), TwoNetworkLab.second(3));
            try (RunningProcess writes = TwoNetworkLab.write(from, token, masters)) {
                TwoNetworkLab.until(() -> TwoNetworkLab.written(writes) > SETTLED);
                long before = TwoNetworkLab.written(writes);
                event.run();
                long after = TwoNetworkLab.written(writes);
                TwoNetworkLab.until(() -> TwoNetworkLab.written(writes) > after + LATER);
                return TwoNetworkLab.widest(writes, before - 1);
            }
        }
    }

    /** The link that everybody uses to reach the active master falls silent. */
    private void link(LabHost one, Writing writing) {
        List<Double> gaps = new ArrayList<>();
        for (int i = 0; i < report.times(3, 7); i++) {
            lead(one);
            TwoNetworkLab.until(() -> inUse(one, 0));
            gaps.add(writing.gap(() -> {
                one.run("nft 'add table ip dead; add chain ip dead in { type filter"
                        + " hook input priority 0; }; add rule ip dead in ip"
                        + " daddr 10.77.0.1 drop'");
                TwoNetworkLab.until(() -> inUse(one, 1));
            }));
            one.run("nft delete table ip dead");
        }
        report.publish(
                BenchResult.alone("link-failover/gap", BenchReport.middle(gaps), "ms", BenchTarget.atMost(1000)));
    }

    /** Whether both other masters reach the first one over a link. */
    private static boolean inUse(LabHost one, int link) {
        return TwoNetworkLab.document(one, "links")
                        .path("items")
                        .valueStream()
                        .filter(item -> item.path("node").asString().equals("one"))
                        .filter(item -> item.path("number").asInt() == link)
                        .flatMap(item -> item.path("seenBy").valueStream())
                        .filter(seen -> seen.path("inUse").asBoolean())
                        .count()
                == 2;
    }

    /** A worker takes the active master's place. */
    private void swap(TwoNetworkLab lab, LabHost one, Writing writing) {
        LabHost four = lab.host("four", 4);
        join(one, four, 4, "worker");
        lead(one);
        List<Double> millis = new ArrayList<>();
        double gap = writing.gap(() -> {
            String id =
                    TwoNetworkLab.document(one, "master swap four").path("id").asString();
            TwoNetworkLab.until(() -> state(one, id).equals("AwaitingCode"));
            String code = TwoNetworkLab.covey(one, "operation show %s --code".formatted(id));
            long began = System.nanoTime();
            TwoNetworkLab.covey(one, "operation confirm --no-wait " + id + " " + code);
            TwoNetworkLab.until(() -> state(four, id).equals("Succeeded"));
            millis.add((System.nanoTime() - began) / 1e6);
        });
        report.publish(BenchResult.free("swap/whole", millis.getFirst(), "ms"));
        report.publish(BenchResult.free("swap/gap", gap, "ms"));
    }

    /** Empty from who is no master yet; asked once, since asking again by itself takes long. */
    private static String state(LabHost host, String id) {
        String printed = TwoNetworkLab.tried(host, "operation show %s -o json".formatted(id));
        return printed.startsWith("{")
                ? Json.readTree(Json.utf8(printed)).at("/status/state").asString("")
                : "";
    }

    private static void lead(LabHost host) {
        TwoNetworkLab.until(() -> {
            boolean leads = TwoNetworkLab.document(host, "quorum show")
                    .path("items")
                    .valueStream()
                    .filter(m -> m.path("name").asString().equals(host.name()))
                    .anyMatch(m -> m.path("state").asString().equals("active"));
            if (!leads) {
                String _ = TwoNetworkLab.tried(host, "master transfer " + host.name());
            }
            return leads;
        });
    }

    /** Three masters, 50 ms from each other and back, lose the active one. */
    private void zones(List<LabHost> masters, Writing writing) {
        LabHost one = masters.getFirst();
        masters.forEach(host -> host.away(HALF_WAY));
        voters(one, 3);
        List<Double> gaps = new ArrayList<>();
        for (int i = 0; i < report.times(3, 7); i++) {
            lead(one);
            gaps.add(writing.gap(() -> one.run("kill -9 $(cat /var/lib/covey/run/ready)")));
            TwoNetworkLab.start(one, "server");
            voters(one, 3);
        }
        masters.forEach(host -> host.away(Duration.ZERO));
        report.publish(BenchResult.free("zones-failover/gap", BenchReport.middle(gaps), "ms"));
    }
}
