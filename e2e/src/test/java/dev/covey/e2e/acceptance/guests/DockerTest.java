package dev.covey.e2e.acceptance.guests;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.OtherProgram;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What differs with Docker from what {@link InstancesTest} sees with Podman. */
@Tag("acceptance")
@Tag("long")
final class DockerTest {

    private static final Duration SHORT = Duration.ofSeconds(20);

    @Test
    void instancesRunOnDocker() {
        String _ = TestMachines.program("dockerd", "COVEY_DOCKERD");
        TestMachines.play(machines -> runScenario(machines, machines.host("one", 1)));
    }

    private static void runScenario(TestMachines machines, LabHost one) {
        PodmanSetup.prepare(one);
        one.run("rm -f /usr/bin/podman");
        OtherProgram.DOCKER.start(one);
        TestMachines.ready(one, machines.start(one, "first", "create lab"));
        PodmanSetup.image(one, "/root/web.tar");
        machines.covey(one, "image import web /root/web.tar");
        machines.covey(one, "flavor create small --cpu 0.5 --memory 64MiB");
        machines.covey(one, "network create back");
        create(machines, one, "first", 8081);
        create(machines, one, "second", 8082);
        assertThat(machines.covey(one, "instance exec first -- busybox wget -q -O - second/name"))
                .isEqualTo("second\n");

        machines.covey(one, "instance stop first");
        machines.covey(one, "instance stop second");
        create(machines, one, "third", 8083);
        machines.covey(one, "instance delete third");
        until("it has stopped", () -> one.exitOf(SHORT, "curl -fs 127.0.0.1:8083/name") != 0);
        assertThat(containers(one)).as("with the one in the trash").isEqualTo(3);
        machines.covey(one, "trash restore third");
        until(
                "it is back in its network",
                () -> machines.tried(one, "instance exec third -- busybox wget -q -O - third/name")
                        .equals("third\n"));
        machines.covey(one, "instance delete third");
        machines.covey(one, "trash empty --forever");
        until("it is gone", () -> containers(one) == 2);
        machines.covey(one, "instance start first");
        until("it serves again", () -> one.exitOf(SHORT, "curl -fs 127.0.0.1:8081/name") == 0);

        machines.covey(one, "instance snapshot first copy");
        machines.covey(one, "instance delete first --yes");
        machines.covey(one, "instance delete second --yes");
        machines.covey(one, "image delete copy --yes");
        machines.covey(one, "image delete web --yes");
        machines.covey(one, "network delete back --yes");
        machines.covey(one, "trash empty --forever");
        until("nothing is left", () -> containers(one) == 0 && one.exitOf(SHORT, "ls /sys/class/net | grep cvy-") != 0);
    }

    private static long containers(LabHost one) {
        return one.run("ls /var/lib/docker/containers").lines().count();
    }

    private static void create(TestMachines machines, LabHost one, String name, int port) {
        machines.covey(
                one,
                ("instance create %s --image web --flavor small --network back --port %d:80"
                                + " -- sh -c 'hostname >/www/name; exec httpd -f -p 80 -h /www'")
                        .formatted(name, port));
    }
}
