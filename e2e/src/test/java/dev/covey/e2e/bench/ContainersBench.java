package dev.covey.e2e.bench;

import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Measures one worker with 10 and with 100 containers that have health commands. The peer is {@code podman run} on the
 * same worker, four at a time and with the same limits.
 */
record ContainersBench(BenchReport report) {
    private static final Duration BOUND = Duration.ofMinutes(15);
    private static final String COMMAND = "httpd -f -p 80 -h /www";

    void run() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, false);
            LabHost worker = lab.workers("one").getFirst();
            PodmanSetup.image(worker, "/root/web.tar");
            worker.run("podman import --quiet /root/web.tar plain");
            // The worker downloads the image once, before anything is timed.
            lab.covey("instance create first --image web --memory 16M -- " + COMMAND);
            (report.quick() ? List.of(10) : List.of(10, 100)).forEach(count -> measure(lab, worker, count));
        });
    }

    private void measure(GuestLab lab, LabHost worker, int count) {
        String name = "containers/" + count;
        long began = System.nanoTime();
        worker.run(
                BOUND,
                "seq %d | xargs -P 4 -I {} podman run -d --name plain{} --cpus 0.1 --memory 16M --health-cmd 'sleep 0' plain /bin/%s"
                        .formatted(count, COMMAND));
        double podman = secondsSince(began);
        worker.run(BOUND, "podman rm --force --time 0 $(seq -f plain%%g %d)".formatted(count));

        began = System.nanoTime();
        lab.covey(
                "service create many --image web --cpu 0.1 --memory 16M --min %1$d --max %1$d --shutdown-timeout 1 --health-command 'sleep 0' --no-wait -- %2$s"
                        .formatted(count, COMMAND));
        await("all containers run")
                .atMost(BOUND)
                .pollInterval(Duration.ofMillis(250))
                .until(() -> running(worker) > count);
        report.publish(new BenchResult(
                name + "/start",
                secondsSince(began),
                OptionalDouble.of(podman),
                "s",
                Optional.of(BenchTarget.ratioAtMost(1.5))));
        await("all are healthy")
                .atMost(BOUND)
                .pollInterval(Duration.ofSeconds(1))
                .until(() ->
                        lab.api("services/many").at("/status/state").asString().equals("Active"));
        report.publish(BenchResult.free(name + "/healthy", secondsSince(began), "s"));
        rest(name, List.of(worker));
        lab.covey("service delete many --yes");
        await("all are deleted")
                .atMost(BOUND)
                .until(() -> worker.run("podman ps -aq").lines().count() == 1);
    }

    /** Counts the servers, because asking Podman so often would slow it down. */
    private static long running(LabHost worker) {
        return worker.run("pgrep -f '^httpd' || :").lines().count();
    }

    private void rest(String name, List<LabHost> worker) {
        TaskRunner.pause(Duration.ofSeconds(report.times(5, 30)));
        long began = System.nanoTime();
        HostLoad covey = HostLoad.of(worker, "java");
        HostLoad engine = HostLoad.of(worker, "podman");
        TaskRunner.pause(Duration.ofSeconds(report.times(10, 30)));
        double percent = 100 / secondsSince(began);
        HostLoad after = HostLoad.of(worker, "java");
        report.publish(BenchResult.alone(
                name + "/cpu",
                percent * (after.processorSeconds() - covey.processorSeconds()),
                "% core",
                BenchTarget.atMost(5)));
        report.publish(BenchResult.free(
                name + "/cpu/podman",
                percent * (HostLoad.of(worker, "podman").processorSeconds() - engine.processorSeconds()),
                "% core"));
        report.publish(BenchResult.free(name + "/memory", after.residentBytes() / 0x1p20, "MiB"));
        report.publish(BenchResult.free(
                name + "/memory/podman", HostLoad.of(worker, "podman|conmon").anonymousBytes() / 0x1p20, "MiB"));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
