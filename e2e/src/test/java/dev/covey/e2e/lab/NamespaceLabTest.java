package dev.covey.e2e.lab;

import static dev.covey.e2e.lab.HostCondition.DUAL_STACK;
import static dev.covey.e2e.lab.HostCondition.IPV6_ONLY;
import static dev.covey.e2e.lab.HostCondition.NAT;
import static dev.covey.e2e.lab.HostCondition.SMALL_MTU;
import static dev.covey.e2e.lab.HostCondition.TENTH_OF_A_CORE;
import static dev.covey.e2e.lab.HostCondition.UNLISTED_HOST_NAME;
import static dev.covey.e2e.lab.HostCondition.VOLATILE_DISK;
import static dev.covey.e2e.lab.HostCondition.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("acceptance")
final class NamespaceLabTest {

    @Test
    void hostsHaveNamesFilesProcessesAndAddressesOfTheirOwn() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost one = lab.host("one", 1);
            LabHost two = lab.host("two", 2, "/usr/lib/jvm");
            assertThat(one.run("hostname")).isEqualTo("one\n");
            one.run("echo mine > /etc/mine");
            assertThat(two.exitOf(Duration.ofSeconds(5), "test -e /etc/mine")).isEqualTo(1);
            assertThat(two.run("ls /usr/lib/jvm")).isEmpty();
            assertThat(one.run("ping -c 1 -W 5 10.77.0.2")).contains("1 received");
            assertThat(one.run("ps -e | wc -l").strip()).matches("[0-9]{1,2}");

            two.unplug();
            assertThat(one.exitOf(Duration.ofSeconds(5), "ping -c 1 -W 1 10.77.0.2"))
                    .isNotZero();
            two.plug();
            one.run("ping -c 1 -W 5 10.77.0.2");

            RunningProcess sleeper = one.start("sleep", "sleep 1000");
            one.reboot();
            assertThat(sleeper.await(Duration.ofSeconds(10))).isNotZero();
            assertThat(one.run("cat /etc/mine")).isEqualTo("mine\n");
        }
    }

    @Test
    void hostsBehindNatShareAPrivateNetworkAndAreSeenByTheirPublicAddresses() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost inside = lab.host("inside", 1, Set.of(NAT, DUAL_STACK));
            LabHost neighbour = lab.host("neighbour", 2, Set.of(NAT));
            LabHost outside = lab.host("outside", 3, Set.of(SMALL_MTU));
            LabHost modern = lab.host("modern", 4, Set.of(IPV6_ONLY));

            assertThat(inside.run("ip addr")).doesNotContain(inside.address());
            assertThat(reaches(outside, inside.address())).isTrue();
            assertThat(reaches(inside, outside.address())).isTrue();
            assertThat(outside.run("ip neigh")).doesNotContain("192.168.");
            assertThat(reaches(outside, inside.privateAddress())).isFalse();
            assertThat(reaches(neighbour, inside.privateAddress())).isTrue();
            assertThat(reaches(neighbour, inside.address())).isFalse();
            assertThat(reaches(inside, "-s 1400 -M do " + outside.address())).isFalse();
            assertThat(reaches(modern, outside.address())).isFalse();
            await().atMost(Duration.ofMinutes(1)).until(() -> reaches(modern, inside.ipv6Address()));
        }
    }

    @Test
    void aPowerCutDropsUnsyncedDataAndCanLeaveTheClockWrong() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost host = lab.host("cheap", 1, Set.of(VOLATILE_DISK, WRONG_CLOCK, UNLISTED_HOST_NAME));
            assertThat(host.run("cat /etc/hosts")).doesNotContain("cheap");
            host.freezeDisk();
            RunningProcess writer = host.start("writer", "touch /root/file");
            host.thawDisk();
            assertThat(writer.await(Duration.ofSeconds(30))).isZero();
            host.run("echo lost >/root/unsynced; echo kept >/root/synced; sync /root/synced");

            host.reboot();

            assertThat(host.run("cat /root/unsynced /root/synced")).isEqualTo("kept\n");
            assertThat(Instant.ofEpochSecond(Long.parseLong(host.run("date +%s").strip())))
                    .isAfter(Instant.now().plus(Duration.ofDays(364)));
        }
    }

    @Test
    void aHostIsLimitedToATenthOfACore() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            LabHost host = lab.host("slow", 1, Set.of(TENTH_OF_A_CORE));
            String share = host.run("TIMEFORMAT=%P; time timeout 2 sha256sum /dev/zero || :");
            assertThat(Double.parseDouble(share)).as("percent of a core").isLessThan(20);
        }
    }

    private static boolean reaches(LabHost from, String target) {
        return from.exitOf(Duration.ofSeconds(30), "ping -c 1 -W 1 " + target) == 0;
    }
}
