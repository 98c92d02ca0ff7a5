package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.OtherProgram;
import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Debian 13's programs on three hosts. {@code one} is a master and a worker, with systemd and Podman. {@code two} is a
 * worker that had only Docker when it joined. {@code client} is their neighbour. Each worker runs a web server in the
 * private network {@code back}, which is published at port 8080.
 */
final class SharedHostLab {
    static final Duration BOUND = Duration.ofMinutes(3);

    private static final String WEB = "-- sh -c 'echo ok >/www/index.html; exec httpd -f -p 80 -h /www'";

    final TestMachines machines;
    final LabHost one;
    final LabHost two;
    final LabHost client;

    /** What {@code covey join} said on {@link #two}. */
    final String joinOutput;

    SharedHostLab(TestMachines machines) {
        this.machines = machines;
        one = machines.host("one", 1, HostCondition.DEBIAN_13);
        two = machines.host("two", 2, HostCondition.DEBIAN_13);
        client = machines.host("client", 30, HostCondition.DEBIAN_13);
        one.startSystemd();
        List.of(one, two).forEach(PodmanSetup::prepare);
        one.run(BOUND, "dpkg --purge haproxy keepalived wireguard-tools");
        two.run(BOUND, "dpkg --purge podman haproxy wireguard-tools");
        OtherProgram.DOCKER.start(two);
        covey("create lab --node-name one --service");
        String string = machines.value(one, "join-info --purposes instances");
        joinOutput = machines.covey(two, "join --node-name two --service " + string);
        PodmanSetup.image(one, "/root/web.tar");
        covey("image import web /root/web.tar");
        covey("network create back");
        // Guests may not connect to private addresses, so the neighbour has a public one as well.
        client.address("11.0.0.30/32");
        List.of(one, two).forEach(host -> host.route("11.0.0.30 via 10.77.0.30"));
        client.start("web", "busybox httpd -f -p 80 -h /etc");
    }

    String covey(String arguments) {
        return machines.covey(one, arguments);
    }

    JsonNode api(String path) {
        return TestMachines.asked(one, path);
    }

    /** Starts the web server of a worker. */
    void startWeb(LabHost worker) {
        covey(
                "instance create web-%1$s --image web --memory 64M --cpu 0.5 --node %1$s --network back --port 8080:80 %2$s"
                        .formatted(worker.name(), WEB));
    }

    String addressOf(String instance) {
        return api("instances/" + instance).path("address").asString();
    }

    /** Returns the command that runs a program of a worker's container, with no detour through the cluster. */
    String exec(LabHost worker, String instance) {
        String id = api("instances/" + instance).path("id").asString();
        return "%s exec covey-%s ".formatted(worker.equals(two) ? "docker" : "podman", id);
    }

    /** Waits until traffic passes in every direction that a worker's web server needs. */
    void awaitNetwork(LabHost worker) {
        LabHost other = worker.equals(one) ? two : one;
        String own = "web-" + worker.name();
        String get = "busybox timeout 3 busybox wget -q -O /dev/null http://";
        awaitSuccess("its published port", client, "curl -fsm 2 %s:8080".formatted(worker.address()));
        awaitSuccess("its way out", worker, exec(worker, own) + get + "11.0.0.30/hosts");
        awaitSuccess("its way into the tunnel", worker, exec(worker, own) + get + "web-" + other.name());
        awaitSuccess("the way from the tunnel", other, exec(other, "web-" + other.name()) + get + own);
    }

    /** Waits until a script succeeds on a host. */
    void awaitSuccess(String what, LabHost host, String script) {
        await(what)
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(() -> {
                    ShellRunner.Result result = host.result(BOUND, script);
                    assertThat(result.exit())
                            .as(() -> script + ": " + result.output() + diagnosis())
                            .isZero();
                });
    }

    private String diagnosis() {
        return Stream.of("nodes", "instance list", "events --last 10")
                        .map(command -> machines.tried(one, command))
                        .collect(Collectors.joining())
                + one.tried(BOUND, "tail -n 20 /var/log/units.log")
                + two.tried(BOUND, "tail -n 10 /var/lib/covey/log/covey.log");
    }

    /** Returns whether the neighbour gets an answer from a URL. */
    boolean answers(String url) {
        return client.exitOf(BOUND, "curl -fsm 2 " + url) == 0;
    }

    /** Returns why a node is degraded; empty if it is not. */
    String degradation(LabHost node) {
        return api("nodes/" + node.name()).path("degraded").asString("");
    }
}
