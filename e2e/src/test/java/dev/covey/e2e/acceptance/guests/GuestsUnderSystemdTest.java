package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Guests of a node that runs as a confined systemd service, through its restart and a shutdown. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestsUnderSystemdTest {

    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<GuestLab>(GuestLab::underSystemd).skipAfterFailure();

    /** The service has mounts of its own, and Podman must see the volume nevertheless. */
    @Test
    @Order(1)
    void aContainerWritesToItsVolume() {
        GuestLab lab = CLUSTER.get();
        // These boot meanwhile, for the next tests.
        lab.covey("instance create db %s --class singleton --boot-order 1".formatted(GuestLab.TINY));
        lab.covey("instance create app %s --boot-order 2".formatted(GuestLab.TINY));
        lab.covey("volume create data --size 300M");
        lab.covey("instance create box --image web --memory 64M --volume data:/data -- httpd -f");
        assertThat(lab.awaitExec("box", "busybox grep ' /data ' /proc/mounts")).contains("xfs");
        lab.covey("volume snapshot data frozen");
        lab.covey("instance delete box --yes");
    }

    @Test
    @Order(2)
    void guestsOutliveARestartOfTheService() {
        GuestLab lab = CLUSTER.get();
        lab.awaitBoot("db");
        lab.awaitBoot("app");
        String boot = lab.exec("app", BOOT_ID);
        String singletonBoot = lab.exec("db", BOOT_ID);
        lab.master.run(Duration.ofMinutes(1), "systemctl restart covey");
        assertThat(lab.awaitExec("app", BOOT_ID)).isEqualTo(boot);
        assertThat(lab.awaitExec("db", BOOT_ID)).isEqualTo(singletonBoot);
    }

    @Test
    @Order(3)
    void guestsShutDownInReverseOrderBeforeTheMachine() {
        GuestLab lab = CLUSTER.get();
        List<String> ids = Stream.of("app", "db")
                .map(name -> lab.api("instances/" + name).path("id").asString())
                .toList();
        // It takes longer than the singleton's lease lasts, and than a plain stop of the node may.
        lab.exec("app", "touch /tmp/ignore-shutdown; (sleep 20; rm /tmp/ignore-shutdown) >/dev/null 2>&1" + " &");
        lab.master.run(Duration.ofMinutes(3), """
                printf '[Unit]\\nDefaultDependencies=no\\n' >/etc/systemd/system/shutdown.target
                systemctl daemon-reload && systemctl start shutdown.target
                """);
        assertThat(GuestLab.qemuCount(lab.master)).isZero();
        String logs = ids.stream()
                .map("/var/lib/covey/guests/machines/%s/run/serial.log"::formatted)
                .collect(Collectors.joining(" "));
        assertThat(lab.master
                        .run("for log in %s; do tail -n 1 $log; done".formatted(logs))
                        .lines())
                .as(() -> lab.master.run("tail -n 50 /var/log/units.log"))
                .hasSize(2)
                .allMatch(line -> line.contains("Power down"));
        assertThat(lab.master.run("ls -tr " + logs)).containsSubsequence(ids);
    }

    @Test
    @Order(4)
    void guestsStartWithTheMachine() {
        GuestLab lab = CLUSTER.get();
        lab.master.powerOff();
        lab.powerOn(lab.master);
        lab.awaitBoot("db");
        lab.awaitBoot("app");
    }
}
