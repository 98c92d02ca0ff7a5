package dev.covey.e2e.acceptance.health;

import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.TestImages;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Creates services, instances, volumes, a job and a project, and the ways to break each. */
final class ApplicationBreakages {
    private static final String APP = " --image app --flavor small --no-wait ";

    private final HealthLab lab;
    private final List<String> deletions = new ArrayList<>();
    private int port;

    /** They get the ports above this one. */
    ApplicationBreakages(HealthLab lab, int port) {
        this.port = port;
        this.lab = lab;
    }

    List<ClusterBreakage> create() {
        return List.of(
                service("A service crashes in a loop", "crashing", "3", "exit code 3"),
                service("A service's port closes", "deaf", "deaf", "refused"),
                service("A service answers with errors", "sick", "sick", "404"),
                service("A service no longer answers", "hanging", "hang", "time"),
                service("A service runs out of memory", "hungry", "memory", "memory"),
                project(),
                job(),
                blockedJob(),
                byMode("An instance crashes in a loop", "falling", "4", "exit code 4"),
                byMode("A child process runs out of memory", "parent", "child", "memory"),
                onWorker("A container is paused", "paused", "podman pause %s", "podman unpause %s"),
                onWorker("A container's processes are stopped", "stopped", signal("STOP"), signal("CONT")),
                fullVolume(),
                frozenVolume());
    }

    void delete() {
        deletions.forEach(command -> lab.machines.tried(lab.one, command));
    }

    private static String signal(String name) {
        return "pkill -" + name + " --nslist pid --ns $(podman inspect -f '{{.State.Pid}}' %s)";
    }

    private ClusterBreakage service(String title, String name, String mode, String cause) {
        int own = ++port;
        lab.covey(
                "service create %s%s--port %d --instance-port 80 --health-path /health --min-ready 1 --drain 1 -- /serve %s"
                        .formatted(name, APP, own, name));
        deletions.add("service delete %s --yes".formatted(name));
        return new ClusterBreakage(
                title, name, cause, () -> lab.setMode(name, mode), () -> lab.setMode(name, ""), () -> anyServes(own));
    }

    private boolean anyServes(int at) {
        return lab.workers().stream().anyMatch(worker -> lab.serves(worker, at, "health"));
    }

    private ClusterBreakage project() {
        int own = ++port;
        PodmanSetup.prepare(lab.one);
        lab.one.run("""
                mkdir /root/shop; cp /root/app.tar /root/shop
                printf 'FROM scratch\\nADD app.tar /\\n' >/root/shop/Dockerfile
                echo 'services: {web: {build: ., command: /serve shop, ports: ["%d:80"], restart: always,
                  mem_limit: 32m, cpus: 0.2, x-covey: {rollout: {minReady: 1}}}}' >/root/shop/compose.yaml
                """.formatted(own));
        lab.covey("project deploy -f /root/shop/compose.yaml");
        deletions.add("project delete shop --yes");
        return new ClusterBreakage(
                "A project's service crashes",
                "shop-web",
                "exit code 5",
                () -> lab.setMode("shop", "5"),
                () -> lab.setMode("shop", ""),
                () -> anyServes(own));
    }

    private ClusterBreakage job() {
        lab.covey("job create report" + APP + "-- sh -c 'exit $(wget -qO- http://10.77.0.20:8000/report)'");
        deletions.add("job delete report --yes");
        Runnable run = () -> lab.machines.tried(lab.one, "job run report");
        return new ClusterBreakage(
                "A job fails",
                "report",
                "exit code 6",
                () -> {
                    lab.setMode("report", "6");
                    run.run();
                },
                () -> {
                    lab.setMode("report", "0");
                    run.run();
                },
                () -> lab.machines.exit(lab.one, "job run report") == 0);
    }

    private ClusterBreakage blockedJob() {
        lab.covey("job create huge --image app --memory 32MiB -- true");
        deletions.add("job delete huge --yes");
        return new ClusterBreakage(
                "No worker has room for a job's run",
                "huge",
                "No worker",
                () -> List.of("job update huge --memory 900GiB", "job run huge --no-wait")
                        .forEach(lab::covey),
                () -> {
                    lab.covey("instance delete "
                            + lab.api("jobs/huge")
                                    .at("/elastic/runs")
                                    .valueStream()
                                    .filter(run -> run.path("state").asString().equalsIgnoreCase("running"))
                                    .findFirst()
                                    .orElseThrow()
                                    .path("name")
                                    .asString()
                            + " --yes");
                    List.of("job update huge --memory 32MiB", "job run huge").forEach(lab::covey);
                },
                () -> lab.api("jobs/huge").at("/elastic/runs/0/exitCode").asInt(-1) <= 0
                        && !lab.covey("instance list").contains("huge-run"));
    }

    /** Creates an instance on a worker, and returns the probe of one of its pages. */
    BooleanSupplier instance(String name, LabHost worker, String options, String page) {
        int own = ++port;
        lab.covey("instance create %s%s--node %s --port %d:80 %s -- /serve %s"
                .formatted(name, APP, worker.name(), own, options, name));
        deletions.add("instance delete %s --yes".formatted(name));
        return () -> lab.serves(worker, own, page);
    }

    private ClusterBreakage byMode(String title, String name, String mode, String cause) {
        return new ClusterBreakage(
                title,
                name,
                cause,
                () -> lab.setMode(name, mode),
                () -> lab.setMode(name, ""),
                instance(name, lab.two, "", "health"));
    }

    private ClusterBreakage onWorker(String title, String name, String damage, String repair) {
        return new ClusterBreakage(
                title,
                name,
                "paused",
                () -> lab.three.run(damage.formatted(lab.container(name))),
                () -> lab.three.run(repair.formatted(lab.container(name))),
                instance(name, lab.three, "", "health"));
    }

    private BooleanSupplier writer(String name, String volume) {
        lab.covey("volume create %s --size 300M --on two".formatted(volume));
        return instance(name, lab.two, "--volume %s:/data".formatted(volume), "cgi-bin/write");
    }

    private ClusterBreakage fullVolume() {
        return new ClusterBreakage(
                "A volume is full",
                "uploads",
                "is full",
                () -> lab.covey("instance exec uploader -- sh -c 'fallocate -l 1G /data/a; cat /dev/zero >/data/b; :'"),
                () -> lab.covey("instance exec uploader -- rm /data/a /data/b"),
                writer("uploader", "uploads"));
    }

    private ClusterBreakage frozenVolume() {
        // It refuses any file system but the volume's own.
        String freeze = """
                set -ex; pid=$(podman inspect -f '{{.State.Pid}}' %s)
                grep ' /data ' /proc/$pid/mounts | tee /dev/stderr | grep -q ^/dev/loop
                fsfreeze %s /proc/$pid/root/data
                """;
        BooleanSupplier writes = writer("frozen", "ice");
        return new ClusterBreakage(
                "A volume is frozen",
                "frozen",
                "disk",
                () -> {
                    lab.two.run(freeze.formatted(lab.container("frozen"), "-f"));
                    var _ = writes.getAsBoolean();
                },
                () -> lab.two.run(freeze.formatted(lab.container("frozen"), "-u")),
                writes);
    }

    /** It needs a round of its own, or it would share the alarm of the paused containers. */
    ClusterBreakage stoppedMachine() {
        int own = ++port;
        lab.covey("image import tiny " + TestImages.path("tiny.qcow2"));
        lab.covey("instance create machine %s --node three --port %d:80 --no-wait".formatted(GuestLab.TINY, own));
        deletions.add("instance delete machine --yes");
        return new ClusterBreakage(
                "A virtual machine's process is stopped",
                "machine",
                "paused",
                () -> lab.three.run("pkill -STOP qemu-system"),
                () -> lab.three.run("pkill -CONT qemu-system"),
                () -> lab.succeeds("curl -s -m 4 -o /dev/null http://%s:%d/".formatted(lab.three.address(), own)));
    }
}
