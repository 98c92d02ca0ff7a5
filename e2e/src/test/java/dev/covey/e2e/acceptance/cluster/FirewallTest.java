package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.ADMIN;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.BANNED;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.BASE;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.BOUND;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The firewall with real packets, on a master and a worker that runs under systemd. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FirewallTest {
    private static final String RULES = BASE + """
                    [ALIASES]
                    lab 10.77.0.5/24
                    [IPSET blacklist]
                    10.77.0.32
                    fd77::32/127
                    [GROUP web]
                    IN Web(ACCEPT) -source lab,10.77.0.31,fd77::/64
                    [RULES]
                    GROUP web
                    IN ACCEPT -p tcp -dport 7000:7001 -i eth*
                    IN ACCEPT -p tcp -dport 7002 -i wg0
                    IN ACCEPT -p tcp -dport 7002 -dest fd77::2 -sport 1024:65535
                    IN NTP(ACCEPT) -source +management
                    IN Ping(ACCEPT) -source +management,node:one
                    [NODE two]
                    policy_out: DROP
                    IN REJECT -p tcp -dport 7001 -source 10.77.0.31,fd77::31 -log info
                    OUT ACCEPT -p tcp -dport 7000 -dest +management
                    """;

    private static final String OPEN_7000 = BASE + "[RULES]\nIN ACCEPT -p tcp -dport 7000:7001";

    @RegisterExtension
    static final ClassCluster<FirewallLab> CLUSTER = new ClassCluster<>(machines -> {
        TestMachines.needPodman();
        String _ = TestMachines.program("ufw", "COVEY_UFW");
        String _ = TestMachines.program("fail2ban-client", "COVEY_FAIL2BAN");
        return new FirewallLab(machines);
    });

    @Test
    @Order(5)
    void instancesAreFiltered() {
        CLUSTER.get().instancesAreFiltered();
    }

    @Test
    @Order(1)
    void aChangeNeedsANewSshLogin() {
        FirewallLab lab = CLUSTER.get();
        lab.client.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        lab.machines.startSshd(lab.one, lab.client.run("cat /root/key.pub").strip());
        lab.one.run("echo '%s' >/root/cluster.fw".formatted(BASE));
        String apply = lab.machines.command("firewall apply /root/cluster.fw");
        // Like sudo, this hides the session from the command's own environment.
        String confirm = "env -u SSH_CONNECTION " + lab.machines.command("firewall confirm; true");

        assertThat(ssh(lab, STRANGER, apply)).contains("locked out", "SSH from " + STRANGER);
        assertThat(FirewallLab.hasTable(lab.one)).isFalse();
        assertThat(ssh(lab, ADMIN, apply + "; " + confirm)).contains("trial", "older than the new rules");
        assertThat(lab.machines.tried(lab.one, "firewall confirm")).contains("proves nothing");
        assertThat(ssh(lab, ADMIN, confirm)).contains("is confirmed");
        lab.expectPredicted("DROP", STRANGER, lab.one, 22);
    }

    private static String ssh(FirewallLab lab, String from, String command) {
        return lab.client.tried(
                BOUND,
                "ssh -b %s -i /root/key -o StrictHostKeyChecking=no %s bash <<'END'\n%s\nEND"
                        .formatted(from, lab.one.address(), command));
    }

    @Test
    @Order(2)
    void aNodeJoinsThroughTheFirewall() {
        FirewallLab lab = CLUSTER.get();
        lab.two.startSystemd();
        lab.two.run("hostname two");
        PodmanSetup.prepare(lab.two);
        lab.machines.covey(lab.two, "join --service " + lab.machines.value(lab.one, "join-info"));
        lab.awaitState(lab.two, "active");
        lab.expectPredicted("DROP", STRANGER, lab.one, 8443);
    }

    @Test
    @Order(3)
    void packetsGetThePredictedVerdicts() {
        FirewallLab lab = CLUSTER.get();
        FirewallLab.listen(lab.two, 22, 80, 7000, 7001, 7002);
        // The worker itself listens on this port only on 127.0.0.1.
        lab.two.start("https4", "socat TCP4-LISTEN:8443,bind=10.77.0.2,fork,reuseaddr PIPE");
        lab.two.start("https6", "socat TCP6-LISTEN:8443,bind=[fd77::2],fork,reuseaddr PIPE");
        FirewallLab.listen(lab.client, 7000, 7001);
        lab.two.start(
                "udp",
                "perl -MIO::Socket::IP -e '$s = IO::Socket::IP->new(LocalHost => q(::), LocalPort"
                        + " => 123, Proto => q(udp)); $s->send($m) while $s->recv($m, 99)'");
        lab.enforce(RULES, lab.two);
        List<String> probes = new ArrayList<>();
        for (String source : List.of(ADMIN, STRANGER, BANNED, "fd77::30", "fd77::31", "fd77::32")) {
            String ends = source + (source.contains(":") ? " fd77::2 " : " 10.77.0.2 ");
            Stream.of(22, 80, 7000, 7001, 7002, 8443).forEach(port -> probes.add("tcp " + ends + port));
            probes.addAll(List.of("udp " + ends + 123, "icmp " + ends + 0));
        }
        assertThat(lab.compare(lab.client, probes))
                .contains(
                        "tcp fd77::31 fd77::2 80 ACCEPT",
                        "tcp fd77::32 fd77::2 80 DROP",
                        "tcp fd77::31 fd77::2 7001 REJECT",
                        "tcp 10.77.0.30 10.77.0.2 7002 DROP",
                        "udp 10.77.0.30 10.77.0.2 123 ACCEPT",
                        "icmp fd77::30 fd77::2 0 ACCEPT");
        assertThat(lab.compare(
                        lab.two,
                        List.of(
                                "tcp fd77::2 fd77::30 7000",
                                "tcp fd77::2 fd77::31 7000",
                                "tcp 10.77.0.2 10.77.0.30 7001",
                                "tcp 10.77.0.2 10.77.0.1 8443")))
                .map(result -> result.endsWith("ACCEPT"))
                .containsExactly(true, false, false, true);
    }

    @Test
    @Order(4)
    void dropsAreCountedAndLogged() {
        FirewallLab lab = CLUSTER.get();
        FirewallLab.eventually(() -> assertThat(lab.covey("firewall log two"))
                .containsPattern("REJECT +tcp +\\[fd77:[0:]+31]:\\d+ +\\[fd77:[0:]+2]:7001" + " +\\[NODE two]")
                .containsPattern("DROP +\\w+ +10.77.0.3.* policy_in: DROP"));
        String flood = BASE
                + "[OPTIONS]\n"
                + "log_ratelimit: rate=1/hour,burst=3\n"
                + "[RULES]\n"
                + "IN DROP -p udp -dport 9 -log info";
        lab.enforce(flood, lab.two);
        lab.client.run("for n in $(seq 200); do echo >/dev/udp/10.77.0.2/9; done");
        FirewallLab.eventually(() -> assertThat(lab.covey("firewall log two").lines())
                .filteredOn(line -> line.contains("10.77.0.2:9 "))
                .hasSize(3));
        lab.enforce(flood + "\nIN DROP\nOUT DROP", lab.one, lab.two);
        assertThat(lab.covey("firewall rules two")).containsPattern(" 200 +DROP .* -dport 9 ");
        // Not even these rules separate the nodes.
        assertThat(lab.compare(lab.two, List.of("tcp 10.77.0.2 10.77.0.1 8444", "tcp 10.77.0.2 10.77.0.1 8445")))
                .allMatch(result -> result.endsWith("ACCEPT"));
        lab.enforce(BASE, lab.one, lab.two);
    }

    @Test
    @Order(6)
    void otherFirewallsKeepWorking() {
        FirewallLab lab = CLUSTER.get();
        lab.two.run(BOUND, """
                set -e
                ufw allow 7000/tcp && ufw --force enable
                touch /var/log/auth.log
                printf '%s\\n' '[sshd]' enabled=1 backend=polling banaction=nftables port=7000 \
                    >/etc/fail2ban/jail.local
                mkdir -p /run/fail2ban
                """);
        lab.two.start("fail2ban", "fail2ban-server -f start");
        until(
                "fail2ban bans",
                () -> lab.two.exitOf(
                                BOUND,
                                "test -S /run/fail2ban/fail2ban.sock && fail2ban-client set" + " sshd banip " + BANNED)
                        == 0);
        until("the ban is loaded", () -> FirewallLab.otherTables(lab.two).contains(BANNED));
        until(
                "instances may pass ufw",
                () -> lab.two.run("iptables -S ufw-after-input").contains("cvy-"));
        String before = FirewallLab.otherTables(lab.two);
        assertThat(before).contains("ufw-user-input", "f2b-table", "NETAVARK");

        lab.expect("DROP", STRANGER, lab.two, 7000);
        lab.enforce(OPEN_7000, lab.two);
        lab.expect("ACCEPT", STRANGER, lab.two, 7000);
        lab.expect("REJECT", BANNED, lab.two, 7000);
        lab.expect("DROP", STRANGER, lab.two, 7001);
        assertThat(FirewallLab.otherTables(lab.two)).isEqualTo(before);
    }

    @Test
    @Order(7)
    void aStoppingInstanceStaysClosed() {
        FirewallLab lab = CLUSTER.get();
        lab.enforce(OPEN_7000 + "\n[INSTANCE db]", lab.two);
        lab.covey("instance delete db --yes");
        until("its rules are gone", () -> !lab.two.run("nft list ruleset inet").contains("dport 8081"));
        assertThat(lab.client.run("sh /root/probe tcp %s 10.77.0.2 8081".formatted(STRANGER)))
                .doesNotContain("ACCEPT");
        lab.covey("instance delete app --yes");
    }

    @Test
    @Order(8)
    void flushedRulesReturnUnlessTheFirewallIsStopped() {
        FirewallLab lab = CLUSTER.get();
        lab.two.run("nft flush ruleset");
        lab.expect("DROP", STRANGER, lab.two, 80);
        String sets = "nft list ruleset inet | grep -c elements";
        String filled = lab.two.run(sets);
        lab.two.run("""
                table=$(nft list tables | grep -o 'covey_firewall.*')
                for set in $(nft list table inet $table | awk '$1 == "set" {print $2}'); do
                    echo flush set inet $table $set
                done | nft -f -
                """);
        until("the sets are filled again", () -> lab.two.run(sets).equals(filled));
        lab.machines.covey(lab.two, "firewall stop");
        lab.awaitState(lab.two, "stopped");
        lab.expect("ACCEPT", STRANGER, lab.two, 80);
        lab.machines.covey(lab.two, "firewall start");
        assertThat(FirewallLab.hasTable(lab.two)).isTrue();
    }

    @Test
    @Order(9)
    void unconfirmedRulesRollBackWithoutTheAgent() {
        FirewallLab lab = CLUSTER.get();
        lab.trial(BASE + "[RULES]\nIN HTTP(ACCEPT)", 15, lab.two);
        lab.two.run("kill -9 $(cat /var/lib/covey/run/ready); systemctl stop covey");
        lab.expect("ACCEPT", STRANGER, lab.two, 80);
        lab.expect("ACCEPT", STRANGER, lab.two, 7000);
        lab.expect("DROP", STRANGER, lab.two, 80);
        until("the rollback is reported", () -> lab.covey("events").contains("not confirmed in time"));
        // The node misses this change.
        lab.enforce(BASE + "[RULES]\nIN ACCEPT -p tcp -dport 7002", lab.one);
        lab.two.run("systemctl start covey");
        lab.expect("ACCEPT", STRANGER, lab.two, 7002);
    }

    @Test
    @Order(10)
    void aRebootLoadsTheConfirmedRulesFirst() {
        FirewallLab lab = CLUSTER.get();
        lab.trial(BASE + "[RULES]\nIN HTTP(ACCEPT)", 60, lab.two);
        // A test host has no network service, so the test adds one.
        lab.two.reboot();
        lab.two.startSystemd();
        lab.two.run("""
                set -e
                cd /etc/systemd/system
                echo '[Unit]' >network-pre.target
                cat >network.service <<'END'
                [Unit]
                DefaultDependencies=no
                Wants=sysinit.target
                After=network-pre.target
                [Service]
                Type=oneshot
                ExecStart=sh -c 'nft list ruleset >/root/at-boot'
                END
                systemctl daemon-reload && systemctl start network
                """);
        assertThat(lab.two.run("cat /root/at-boot")).contains("dport 7002").doesNotContain("trial");
        lab.two.run("systemctl start covey");
        lab.awaitState(lab.two, "active");
        lab.expect("DROP", STRANGER, lab.two, 80);
    }

    @Test
    @Order(11)
    void removalAndUninstallLeaveNoRules() {
        FirewallLab lab = CLUSTER.get();
        lab.covey("node remove two --yes");
        until(
                "table and unit are gone",
                () -> !FirewallLab.hasTable(lab.two)
                        && lab.two
                                .run("find /etc/systemd/system -name 'covey-firewall*'")
                                .isEmpty());
        until(
                "its unit has stopped for good",
                () -> lab.two
                        .tried(BOUND, "systemctl is-enabled covey; systemctl is-active covey")
                        .strip()
                        .equals("disabled\ninactive"));
        lab.two.powerOff();
        lab.one.run("kill $(cat /var/lib/covey/run/ready)");
        lab.master.await(BOUND);
        assertThat(FirewallLab.hasTable(lab.one)).isTrue();
        lab.machines.covey(lab.one, "uninstall --yes --keep-data");
        assertThat(FirewallLab.hasTable(lab.one)).isFalse();
    }
}
