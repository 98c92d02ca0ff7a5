package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SmallMemory;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TrafficClient;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.function.UnaryOperator;

/** Parts of a server that misbehave. Each must harm only itself, and Covey must name it. */
final class HostileSteps {
    static final List<ChaosStep> ALL = List.of(
            ChaosStep.of("hostile-container", StepKind.HOSTILE, HostileSteps::container, "w1", "w2"),
            ChaosStep.of("hostile-user", StepKind.HOSTILE, HostileSteps::user, TrafficWorkload.VPN_SERVER),
            ChaosStep.of("hung-program", StepKind.HOSTILE, HostileSteps::hangNft, "w1", "w2"),
            ChaosStep.of("failing-program", StepKind.HOSTILE, HostileSteps::failFreeze, "singleton"));

    private HostileSteps() {}

    private static void container(StepContext step) {
        ChaosCluster cluster = step.cluster;
        cluster.covey("instance create hostile --image blue --cpu 0.2 --disk 20MB --max-processes 50 --node "
                + step.target().name() + " -- sh -c 'trap exit TERM; sleep 999 & wait'");
        UnaryOperator<String> inside = script ->
                cluster.machines.tried(cluster.master(), "instance exec hostile -- sh -c '%s'".formatted(script));
        step.attempt(() -> {
            assertThat(inside.apply("busybox fallocate -l 30G /a")).contains("No space left");
            try (var _ = new SmallMemory(step.target())) {
                cluster.await(
                        "the kernel ends what takes all memory",
                        () -> assertThat(inside.apply("busybox dd if=/dev/zero of=/dev/null bs=500M count=1; echo $?"))
                                .contains("137"));
            }
            assertThat(inside.apply("cat /dev/zero >/b")).contains("No space left");
            assertThat(inside.apply("for i in $(busybox seq 200); do sleep 99 >&- 2>&- & done"))
                    .contains("can't fork");
            cluster.await(
                    "a warning names the container",
                    () -> assertThat(
                                    cluster.api("nodes/" + step.target().name()).toString())
                            .contains("'hostile' has filled its disk"));
        });
        cluster.covey("instance delete hostile --yes");
    }

    private static void user(StepContext step) {
        ChaosCluster cluster = step.cluster;
        String node = step.target().name();
        String panics = "grep -c recovered /var/lib/covey/core/daemon.log || :";
        String before = step.target().run(panics);
        cluster.covey("route create hostile");
        cluster.covey("user create mallory --route hostile");
        cluster.covey("inbound create hostile --route hostile --port 2443 --block-torrents --node %s --masquerade %s"
                .formatted(
                        node, cluster.api("inbounds/" + node).path("masquerade").asString()));
        // Sends a QUIC Initial whose CRYPTO frame has the offset 2^31 through a subscription's first server.
        String attack = """
            curl -fsk '%s?format=xray' | python3 -c '
            import json, socket, subprocess, sys, time
            door = {"protocol": "dokodemo-door", "listen": "127.0.0.1", "port": 4433,
                    "settings": {"address": "%s", "port": 4433, "network": "udp"}}
            profile = {"inbounds": [door], "outbounds": json.load(sys.stdin)[0]["outbounds"]}
            app = subprocess.Popen(["%s", "run"], stdin=subprocess.PIPE, text=True)
            json.dump(profile, app.stdin)
            app.stdin.close()
            packet = bytes.fromhex("c3000000010831323334353637380000401f000ab4561a0068"
                                   "f9de353076bf4fc53d64ed486cf498e7213d5ca0e070e3e7")
            for _ in range(8):
                socket.socket(type=socket.SOCK_DGRAM).sendto(packet, ("127.0.0.1", 4433))
                time.sleep(0.5)
            app.kill()'
            """.formatted(
                        cluster.machines.value(cluster.master(), "user link mallory"),
                        TrafficClient.WEB_SERVER,
                        TestMachines.program("xray", "COVEY_XRAY"));
        step.attempt(() -> cluster.await("the core contains a panic, and an event names the user", () -> {
            cluster.traffic.client.run(attack);
            assertThat(step.target().run(panics)).isNotEqualTo(before);
            assertThat(cluster.eventsSince(0))
                    .anyMatch(event -> event.startsWith("session_fault") && event.contains("user 'mallory'"));
        }));
        List.of("user delete mallory", "inbound delete hostile", "route delete hostile")
                .forEach(command -> cluster.covey(command + " --yes"));
    }

    /**
     * Any change of the rules makes the agent list its tables. The calls that hang by then end only if it kills them.
     */
    private static void hangNft(StepContext step) {
        LabHost node = step.target();
        node.run("""
                printf '#!/bin/sh\\nsleep 4321\\n' | install /dev/stdin /usr/local/sbin/nft
                /usr/sbin/nft 'add table inet other; delete table inet other'
                """);
        step.attempt(() -> {
            step.cluster.await(
                    "the node is degraded",
                    () -> assertThat(step.cluster.api("nodes/" + node.name()).toString())
                            .contains("has not ended"));
            assertThat(FaultSteps.doctor(step.cluster, node)).contains("host state: ", "must be fixed");
        });
        node.run("rm /usr/local/sbin/nft && sync /usr/local/sbin");
        step.cluster.await("the calls are killed, and the checks pass", () -> {
            assertThat(node.run("pgrep -fx 'sleep 4321' || :")).isEmpty();
            assertThat(step.cluster.api("nodes/" + node.name()).toString()).doesNotContain("nft");
        });
    }

    /** The singleton must go on writing while its replications fail. */
    private static void failFreeze(StepContext step) {
        LabHost node = step.target();
        String volume = "volumes/" + SingletonWorkload.VOLUME;
        node.run(
                "printf '#!/bin/sh\\n/usr/sbin/fsfreeze \"$@\"; [ $1 = --unfreeze ]\\n' | install /dev/stdin /usr/local/sbin/fsfreeze");
        step.attempt(() -> step.cluster.await(
                "the volume names the program",
                () -> assertThat(step.cluster.api(volume).at("/status/why").asString())
                        .contains("fsfreeze")));
        node.run("rm /usr/local/sbin/fsfreeze && sync /usr/local/sbin");
        step.cluster.await(
                "it is replicated again",
                () -> assertThat(step.cluster.api(volume).at("/status/why").asString())
                        .isEmpty());
    }
}
