package dev.covey.e2e.bench;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Measures an elastic cluster on two workers while clients ask it for pages without a pause. */
final class ElasticBench {

    /** What the system takes whose form of a cluster Covey has. */
    private static final int PEER_SECONDS = 120;

    private static final int CLIENTS = 3;
    private static final Duration SHORT = Duration.ofSeconds(20);

    private final BenchReport report;

    ElasticBench(BenchReport report) {
        this.report = report;
    }

    /** From the first request of many to the first answer of an instance that they need. */
    void growth() {
        try (TwoNetworkLab lab = new TwoNetworkLab()) {
            LabHost master = place(lab, 4);
            long began = System.nanoTime();
            List<RunningProcess> clients = ask(master, "cgi-bin/work");
            TwoNetworkLab.until(() -> web(master).path("healthy").asInt(0) > 2);
            report.publish(BenchResult.alone(
                    "elastic/growth", (System.nanoTime() - began) / 1e9, "s", BenchTarget.atMost(PEER_SECONDS)));
            clients.forEach(RunningProcess::close);
        }
    }

    /** Two instances become another version, again and again. */
    void rollouts() {
        try (TwoNetworkLab lab = new TwoNetworkLab()) {
            LabHost master = place(lab, 2);
            List<RunningProcess> clients = ask(master, "version");
            List<Double> seconds = new ArrayList<>();
            for (int i = 0; i < report.times(5, 50); i++) {
                long began = System.nanoTime();
                String image = i % 2 == 0 ? "second" : "first";
                TwoNetworkLab.covey(master, "cluster rollout web --min-ready 1 --image " + image);
                seconds.add((System.nanoTime() - began) / 1e9);
            }
            clients.forEach(RunningProcess::close);
            report.publish(BenchResult.free("rollout/whole", BenchReport.middle(seconds), "s"));
            report.publish(BenchResult.free("rollout/answered", lines(master, "answered"), "requests"));
            report.publish(
                    BenchResult.alone("rollout/failed", lines(master, "failed"), "requests", BenchTarget.atMost(0)));
            System.err.print(master.tried(SHORT, "sort /root/why 2>/dev/null | uniq -c"));
        }
    }

    /** One instance with a volume becomes another version, while the load balancers hold its requests. */
    void updatesInPlace() {
        try (TwoNetworkLab lab = new TwoNetworkLab()) {
            LabHost master = place(lab, 2);
            TwoNetworkLab.covey(master, "cluster delete web --yes");
            TwoNetworkLab.covey(master, "volume create data --size 300M");
            TwoNetworkLab.covey(
                    master,
                    "service create blog --image first --volume data:/data --port 8001 --instance-port 80 -- sh -c 'trap exit TERM; httpd -f -p 80 -h /www & wait'");
            String request = "curl -fsS -m 30 -o /dev/null -w \"%{time_total}\\n\" 10.77.0.10:8001/version";
            RunningProcess client = master.start(
                    "client",
                    "bash -c 'while sleep 0.01; do %s >>/root/times || echo >>/root/failed; done'".formatted(request));
            List<Double> pauses = new ArrayList<>();
            for (int i = 0; i < report.times(5, 15); i++) {
                master.run(": >/root/times");
                TwoNetworkLab.covey(
                        master, "cluster rollout blog --min-ready 1 --image " + (i % 2 == 0 ? "second" : "first"));
                pauses.add(Double.parseDouble(
                        master.run("sort -n /root/times | tail -n 1").strip()));
            }
            client.close();
            report.publish(BenchResult.alone("in-place/pause", BenchReport.middle(pauses), "s", BenchTarget.atMost(2)));
            report.publish(BenchResult.free("in-place/longest", Collections.max(pauses), "s"));
            report.publish(
                    BenchResult.alone("in-place/failed", lines(master, "failed"), "requests", BenchTarget.atMost(0)));
        }
    }

    private static LabHost place(TwoNetworkLab lab, int most) {
        LabHost master = lab.host("master", 1);
        TwoNetworkLab.start(master, "create bench --no-worker");
        PodmanSetup.image(master, "/root/none.tar");
        image(master, "first");
        image(master, "second");
        TwoNetworkLab.covey(master, "flavor create small --cpu 0.1 --memory 64MiB");
        for (int i = 0; i < 2; i++) {
            LabHost worker = lab.host("worker" + i, 10 + i);
            PodmanSetup.prepare(worker);
            String string = TwoNetworkLab.covey(master, "join-info --role worker");
            TwoNetworkLab.start(worker, "join --node-name " + worker.name() + " " + string);
        }
        TwoNetworkLab.covey(
                master,
                "cluster create web --image first --flavor small --min 2 --max %d --port 8000 --instance-port 80 --health-path /version --drain 5 -- httpd -f -p 80 -h /www"
                        .formatted(most));
        return master;
    }

    private static void image(LabHost master, String version) {
        PodmanSetup.site(master, version);
        TwoNetworkLab.covey(master, "image import %1$s /root/%1$s.tar".formatted(version));
    }

    private static List<RunningProcess> ask(LabHost master, String page) {
        List<RunningProcess> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            String url = "http://10.77.0.%d:8000/%s".formatted(10 + i % 2, page);
            clients.add(master.start(
                    "client" + i,
                    "bash -c 'while sleep 0.01; do curl -fsS -m 30 -o /dev/null %s 2>>/root/why && echo >>/root/answered || echo >>/root/failed; done'"
                            .formatted(url)));
        }
        return clients;
    }

    private static double lines(LabHost master, String file) {
        String counted = master.tried(SHORT, "cat /root/%s 2>/dev/null | wc -l".formatted(file));
        return Double.parseDouble(counted.strip());
    }

    private static JsonNode web(LabHost master) {
        return TwoNetworkLab.document(master, "cluster show web").path("elastic");
    }
}
