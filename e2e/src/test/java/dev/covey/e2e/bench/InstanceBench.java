package dev.covey.e2e.bench;

import dev.covey.e2e.acceptance.HeartbeatInstance;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.lab.LabHost;
import java.util.ArrayList;
import java.util.List;

/** Measures how long a singleton is away when its worker loses its power, with the shortest lease. */
final class InstanceBench {

    private static final int MAX_SECONDS = 15;

    private final BenchReport report;

    InstanceBench(BenchReport report) {
        this.report = report;
    }

    void run() {
        try (TwoNetworkLab lab = new TwoNetworkLab()) {
            LabHost master = lab.host("master", 1);
            TwoNetworkLab.start(master, "create bench --no-worker");
            PodmanSetup.image(master, "/root/web.tar");
            TwoNetworkLab.covey(master, "image import web /root/web.tar");
            TwoNetworkLab.covey(master, "flavor create small --memory 64MiB");
            List<LabHost> workers = new ArrayList<>();
            for (int i = 0; i <= report.times(1, 3); i++) {
                workers.add(worker(lab, master, i));
            }
            TwoNetworkLab.covey(master, "cluster update --singleton-lease 8s");
            TwoNetworkLab.covey(
                    master, "instance create db --class singleton --disposable-disk" + HeartbeatInstance.RUN);
            List<Double> seconds = new ArrayList<>();
            while (workers.size() > 1) {
                seconds.add(away(master, workers));
            }
            report.publish(BenchResult.alone(
                    "failover/instance", BenchReport.middle(seconds), "s", BenchTarget.atMost(MAX_SECONDS)));
        }
    }

    private static LabHost worker(TwoNetworkLab lab, LabHost master, int number) {
        LabHost host = lab.host("worker" + number, 10 + number);
        PodmanSetup.prepare(host);
        String string = TwoNetworkLab.covey(master, "join-info --role worker");
        TwoNetworkLab.start(host, "join --node-name " + host.name() + " " + string);
        return host;
    }

    /** The worker that has it goes for good. */
    private static double away(LabHost master, List<LabHost> workers) {
        String place = place(master);
        LabHost lost =
                workers.stream().filter(w -> w.name().equals(place)).findFirst().orElseThrow();
        TwoNetworkLab.until(() -> !HeartbeatInstance.of(lost).isEmpty());
        workers.remove(lost);
        double since = HeartbeatInstance.now(lost);
        lost.powerOff();
        TwoNetworkLab.until(() -> !place(master).equals(place));
        String next = place(master);
        LabHost host =
                workers.stream().filter(w -> w.name().equals(next)).findFirst().orElseThrow();
        TwoNetworkLab.until(() -> !HeartbeatInstance.of(host).isEmpty());
        return HeartbeatInstance.of(host).getFirst() - since;
    }

    private static String place(LabHost master) {
        return TwoNetworkLab.document(master, "instance show db")
                .at("/status/nodeName")
                .asString("");
    }
}
