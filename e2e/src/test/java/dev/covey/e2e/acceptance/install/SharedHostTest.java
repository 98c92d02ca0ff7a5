package dev.covey.e2e.acceptance.install;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.OtherProgram;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker shares its machine: with package managers, firewalls, another container engine and systemd. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SharedHostTest {
    /** Names what belongs to the web server, for the scripts below. */
    private static final String NAMES = """
            tunnel=$(nft list tables | sed -n 's/^table inet \\(cvy-.*\\)-egress$/\\1/p')
            container=$(podman ps -q --no-trunc --filter label=covey.node | head -n 1)
            bridge=$(podman ps --format '{{.Networks}}' --filter id=$container)
            memory=$(find /sys/fs/cgroup/memory -name "libpod-$container.scope")/memory.limit_in_bytes
            pids=$(find /sys/fs/cgroup/pids -name "libpod-$container.scope")/pids.max
            key=$(wg show $tunnel public-key)
            ports=NETAVARK-HOSTPORT-DNAT dns=/run/$tunnel-names-$bridge net=/sys/class/net
            leases=/run/containers/networks/ipam.db # an interrupted 'podman network reload' loses a lease
            """;

    /** Installs a package whose script kills dpkg when it first runs. */
    private static final String INTERRUPT_DPKG = """
            cd /root; rm -f killed; mkdir -p cut/DEBIAN
            printf '%s: %s\\n' Package cut Version 1 Architecture all Maintainer x Description x >cut/DEBIAN/control
            printf '#!/bin/sh\\n[ -e /root/killed ] || { touch /root/killed; kill -9 $PPID; }\\n' >cut/DEBIAN/postinst
            chmod -R 755 cut; dpkg-deb -b cut; dpkg -i cut.deb || dpkg --audit
            """;

    private static final String COVEYS_PORTS = "8443:8447";

    @RegisterExtension
    static final ClassCluster<SharedHostLab> CLUSTER = new ClassCluster<>(SharedHostLab::new);

    @Test
    @Order(1)
    void aJoinInstallsThePackagesForItsPurposesAndNoOthers() {
        SharedHostLab lab = CLUSTER.get();

        assertThat(lab.joinOutput).contains("Installing the packages wireguard-tools.");
        assertThat(lab.two.run("command -v wg podman haproxy || :")).isEqualTo("/usr/bin/wg\n");
    }

    @Test
    @Order(2)
    void theDoctorNamesWhatIsMissingAndAPreparedNodeUsesItWithoutARestart() {
        SharedHostLab lab = CLUSTER.get();
        String agent = lab.one.run("cat /var/lib/covey/run/ready");
        assertThat(lab.covey("doctor --quick"))
                .contains("missing: wg, haproxy, keepalived", "'covey node prepare one'", "without restic");
        assertThat(lab.one.run(INTERRUPT_DPKG)).contains("only half configured");

        assertThat(lab.covey("node prepare one")).contains("wireguard-tools haproxy keepalived", "has the programs");

        assertThat(lab.one.run(INTERRUPT_DPKG)).contains("only half configured");
        assertThat(lab.covey("node prepare one --for vpn")).contains("No program is missing.");
        assertThat(lab.one.run("dpkg --audit")).isEmpty();
        assertThat(lab.machines.tried(lab.one, "node prepare one --for backups"))
                .contains("Cannot install the packages restic: Unable to locate package restic");
        List.of(lab.one, lab.two).forEach(lab::startWeb);
        assertThat(lab.one.run("cat /var/lib/covey/run/ready")).isEqualTo(agent);
    }

    @Test
    @Order(3)
    void aPrivateNetworkSpansPodmanAndDocker() {
        SharedHostLab lab = CLUSTER.get();
        assertThat(lab.two.run("iptables -S FORWARD")).contains("-P FORWARD DROP");

        lab.awaitNetwork(lab.two);
        lab.awaitNetwork(lab.one);
    }

    @Test
    @Order(4)
    void theDoctorTriesContainersAndLeavesNothing() {
        SharedHostLab lab = CLUSTER.get();
        for (LabHost worker : List.of(lab.one, lab.two)) {
            String state = "ls /sys/class/net; nft list tables; iptables -S | grep -e -N; %1$s ps -aq; %1$s images -q"
                    .formatted(worker.equals(lab.one) ? "podman" : "docker");
            String before = worker.run(state);

            assertThat(lab.machines.covey(worker, "doctor"))
                    .containsPattern("containers +ok +one started")
                    .containsPattern("tunnel +ok +reaches 1 other worker");

            assertThat(worker.run(state)).isEqualTo(before);
        }
    }

    /** Each row is a change that another program makes, and a script that succeeds once it is undone. */
    @ParameterizedTest(name = "{0}")
    @Order(5)
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            nft -f /etc/nftables.conf                   ; nft list table inet netavark && nft list table inet $tunnel
            nft flush table inet $tunnel-egress         ; nft list table inet $tunnel-egress | grep -q refuse
            nft insert rule inet $tunnel forward accept ; ! nft list chain inet $tunnel forward | grep -qx '.*\\taccept'
            nft delete table inet netavark              ; nft list table inet netavark
            rm $leases && nft delete table inet netavark ; nft list table inet netavark
            nft flush chain inet netavark PREROUTING    ; nft list chain inet netavark PREROUTING | grep -q jump
            nft flush chain inet netavark $ports        ; nft list chain inet netavark $ports | grep -q jump
            kill $(cat $dns/pid)                        ; grep -q dnsmasq /proc/$(cat $dns/pid)/cmdline
            nft delete table inet $tunnel-names         ; nft list table inet $tunnel-names
            sysctl net.ipv4.conf.eth0.forwarding=0      ; grep -q 1 /proc/sys/net/ipv4/conf/eth0/forwarding
            sysctl net.ipv4.ip_forward=0                ; grep -q 1 /proc/sys/net/ipv4/ip_forward
            sysctl net.ipv4.conf.$bridge.proxy_arp=0    ; grep -q 1 /proc/sys/net/ipv4/conf/$bridge/proxy_arp
            ip route flush dev $tunnel                  ; ip route show dev $tunnel | grep -q .
            ip link delete $tunnel                      ; ip route show dev $tunnel | grep -q .
            wg set $tunnel peer $(wg show $tunnel peers) remove ; wg show $tunnel peers | grep -q .
            wg set $tunnel private-key <(wg genkey)     ; wg show $tunnel public-key | grep -qF $key
            ip link set $bridge down                    ; ip route show dev $bridge | grep -q .
            ip route flush dev $bridge                  ; ip route show dev $bridge | grep -q .
            ip link set $(ls $net/$bridge/brif) nomaster ; ls $net/$bridge/brif | grep -q .
            ip link delete $bridge                      ; ip route show dev $bridge | grep -q .
            echo 32M >$memory                           ; grep -q 67108864 $memory
            echo max >$pids                             ; ! grep -q max $pids
            umount -l /etc/covey/cluster                ; mountpoint /etc/covey/cluster
            """)
    void aChangeByAnotherProgramIsRepaired(String change, String undone) {
        SharedHostLab lab = CLUSTER.get();
        String names = lab.one.run(NAMES + "declare -p tunnel bridge memory pids key ports dns net leases");
        long start = System.nanoTime();

        lab.one.run(names + change);

        lab.awaitSuccess("the repair", lab.one, names + undone);
        System.out.printf("repaired in %.1f s: %s%n", (System.nanoTime() - start) / 1e9, change);
        lab.awaitNetwork(lab.one);
        assertThat(lab.degradation(lab.one)).isEmpty();
    }

    @Test
    @Order(6)
    void aPrivateNetworkIsClosedAgainAndTheRepairIsAnEvent() {
        SharedHostLab lab = CLUSTER.get();
        String address = lab.addressOf("web-one");
        lab.client.route(address + " via " + lab.one.address());

        assertThat(lab.answers(address)).isFalse();
        assertThat(lab.covey("events")).contains("Covey has repaired a change by another program.");
    }

    @Test
    @Order(7)
    void aLiveResizeSurvivesAReloadOfSystemdWithoutARepair() {
        SharedHostLab lab = CLUSTER.get();
        assertThat(lab.covey("instance update web-one --memory 100M --cpu 0.8")).doesNotContain("After restart");
        String stopped = "pid=$(cat /var/lib/covey/run/ready); kill -STOP $pid; trap 'kill -CONT $pid' EXIT\n";

        String limits = lab.one.run(NAMES + stopped + """
                systemctl daemon-reload && systemctl show -p MemoryMax -p CPUQuotaPerSecUSec libpod-$container.scope
                cat $memory
                """);

        assertThat(limits.lines())
                .containsExactlyInAnyOrder("MemoryMax=104857600", "CPUQuotaPerSecUSec=800ms", "104857600");
    }

    @Test
    @Order(8)
    void ufwDecidesAboutPublishedPortsAndLetsTheRestPass() {
        SharedHostLab lab = CLUSTER.get();
        lab.one.run("ufw allow %1$s/tcp && ufw allow %1$s/udp && ufw allow 8080/tcp".formatted(COVEYS_PORTS));

        OtherProgram.UFW.start(lab.one);

        assertThat(lab.one.run("iptables -S")).contains("-P FORWARD DROP", "-P INPUT DROP");
        lab.awaitNetwork(lab.one);
        lab.awaitSuccess("its name server", lab.one, lab.exec(lab.one, "web-one") + "busybox nslookup -type=a web-one");
        lab.one.run("ufw insert 1 deny from 10.77.0.30 to any port 8080");
        until("ufw closes the port", () -> !lab.answers("10.77.0.1:8080"));
        lab.one.run("ufw --force delete 1 && ufw reload");
        lab.awaitNetwork(lab.one);
        lab.one.run("ufw delete allow 8080/tcp");
        until("ufw closes the port by default", () -> !lab.answers("10.77.0.1:8080"));
        OtherProgram.UFW.stop(lab.one);
    }

    @Test
    @Order(9)
    void guestsPassARulesetThatDropsByDefault() {
        SharedHostLab lab = CLUSTER.get();

        lab.one.run("sed '/hook forward/s/$/ policy drop;/' /etc/nftables.conf | nft -f -");

        assertThat(lab.one.run("nft list chain inet filter forward")).contains("policy drop");
        lab.awaitNetwork(lab.one);
        // A rule of the administrator's comes first, also one that is added later.
        lab.one.run("nft add rule inet filter forward ip saddr 10.77.0.30 drop");
        until("the rule applies", () -> !lab.answers("10.77.0.1:8080"));
        lab.one.run("nft 'flush chain inet filter forward; add rule inet filter forward counter reject'");
        lab.awaitNetwork(lab.one);
        lab.one.run("nft delete table inet filter; iptables -P FORWARD DROP");
        lab.awaitNetwork(lab.one);
        lab.one.run("iptables -A FORWARD -s 10.77.0.30 -j DROP");
        until("the rule of iptables applies", () -> !lab.answers("10.77.0.1:8080"));
        lab.one.run("iptables -D FORWARD -s 10.77.0.30 -j DROP; iptables -P FORWARD ACCEPT");
    }

    @Test
    @Order(10)
    void guestsPassFirewalldAlsoAfterItsReload() {
        SharedHostLab lab = CLUSTER.get();
        String ports = COVEYS_PORTS.replace(':', '-');
        lab.one.run("firewall-offline-cmd --add-port=%1$s/tcp --add-port=%1$s/udp".formatted(ports));

        OtherProgram.FIREWALLD.start(lab.one);
        lab.awaitNetwork(lab.one);

        lab.one.run(SharedHostLab.BOUND, "firewall-cmd --reload");
        lab.awaitNetwork(lab.one);
        OtherProgram.FIREWALLD.stop(lab.one);
    }

    @Test
    @Order(11)
    void installingDockerMovesNoContainerEvenInARestartOfTheAgent() {
        SharedHostLab lab = CLUSTER.get();
        lab.covey("instance exec web-one -- sh -c 'echo precious >/data.txt'");

        OtherProgram.DOCKER.start(lab.one);
        lab.covey("instance restart web-one");
        // As for a worker that has had its containers since before there was a record.
        lab.one.run("rm /var/lib/covey/guests/container-engine && systemctl restart covey");

        lab.awaitSuccess(
                "it has its data",
                lab.one,
                lab.machines.command("instance exec web-one -- cat /data.txt") + " | grep precious");
        assertThat(lab.one.run("docker ps -aq")).isEmpty();
        lab.awaitNetwork(lab.one);
        OtherProgram.DOCKER.stop(lab.one);
    }

    @Test
    @Order(12)
    void whatCannotBeRepairedMakesTheNodeDegradedUntilItsCommandHasRun() {
        SharedHostLab lab = CLUSTER.get();

        lab.two.run("nft -f /etc/nftables.conf");

        until("the node is degraded", () -> !lab.degradation(lab.two).isEmpty());
        assertThat(lab.degradation(lab.two)).contains("Docker's firewall rules", "'systemctl restart docker'");
        until("the status says so", () -> lab.machines.tried(lab.one, "status").contains("Node 'two' is degraded."));
        assertThat(lab.machines.tried(lab.two, "doctor --quick")).containsPattern("host state +bad");
        lab.awaitNetwork(lab.two);

        OtherProgram.DOCKER.stop(lab.two);
        OtherProgram.DOCKER.start(lab.two);

        until("the node is well", () -> lab.degradation(lab.two).isEmpty());
        lab.awaitNetwork(lab.two);
    }

    @Test
    @Order(13)
    void aLoadBalancerHasALimitOfConnectionsAndPodmanLogsNoWarnings() {
        SharedHostLab lab = CLUSTER.get();

        lab.covey("flavor create small --cpu 0.5 --memory 64MiB");
        lab.covey("cluster create shop --image web --flavor small --min 1 --max 1 --port 8000 --instance-port 80"
                + " --health-path /busybox -- httpd -f -p 80 -h /bin");

        until("the site answers", () -> lab.answers("-I 10.77.0.1:8000/busybox"));
        assertThat(lab.one.run("cat /var/lib/covey/agent/balancers/*/haproxy.cfg"))
                .containsPattern("maxconn \\d+");
        assertThat(lab.one.run("cat /var/log/units.log")).doesNotContain("IdleTracker");
    }

    @Test
    @Order(14)
    void aRestoredRuleSetBringsBackNothingThatWasDeleted() {
        SharedHostLab lab = CLUSTER.get();
        String create = "instance create %s --image web --memory 64M --cpu 0.1 --node one %s -- httpd -f -h /bin";
        lab.covey(create.formatted("old", "--port 9000:80"));
        lab.one.run(
                "printf '[OPTIONS]\\nenable: 1\\npolicy_in: ACCEPT\\n' >/root/on.fw; sed s/1/0/ /root/on.fw >/root/off.fw");
        lab.covey("firewall apply /root/on.fw");
        lab.awaitSuccess("the firewall", lab.one, "nft list tables | grep covey_firewall");
        lab.covey("firewall confirm --force");
        lab.one.run(
                "{ echo flush ruleset; nft list tables | grep -E 'netavark|firewall_' | xargs -L1 nft list; } >/root/saved");
        lab.covey("firewall apply /root/off.fw");
        lab.covey("instance delete old --yes");
        String gone = "! nft list ruleset | grep -E 'dport 9000 dnat|covey_firewall'";
        lab.awaitSuccess("their rules are gone", lab.one, gone);
        lab.covey(create.formatted("private", ""));
        // Podman's list of containers leaves out the second of these ports.
        lab.covey(create.formatted("pair", "--port 9079:79 --port 9080:80"));

        lab.one.run("grep -q 'dport 9000 dnat' /root/saved && nft -f /root/saved");

        lab.awaitSuccess("the repair", lab.one, gone);
        lab.awaitNetwork(lab.one);
        assertThat(lab.answers("-I 10.77.0.1:9000/busybox")).isFalse();
        until("the second port answers", () -> lab.answers("-I 10.77.0.1:9080/busybox"));
        assertThat(lab.one.run("cat /var/log/units.log"))
                .contains("forwarded port 9000")
                .doesNotContain("forwarded port 9080");
        lab.covey("instance delete pair --yes");
    }

    @Test
    @Order(15)
    void aDiskThatWasPrunedIsAnEvent() {
        SharedHostLab lab = CLUSTER.get();
        lab.covey("instance stop private");
        assertThat(lab.one.run(SharedHostLab.BOUND, "podman container prune --force --filter 'label!=covey.node'"))
                .isEmpty();

        lab.one.run(SharedHostLab.BOUND, "podman container prune --force");

        until("the event", () -> lab.covey("events").contains("deleted outside Covey, and its disk with it"));
        lab.covey("instance delete private --yes");
    }

    @Test
    @Order(16)
    void aRoutingRuleThatBypassesTheTunnelMakesTheNodeDegraded() {
        SharedHostLab lab = CLUSTER.get();
        lab.one.run("ip route add default dev lo table 52; ip rule add to %s lookup 52"
                .formatted(lab.addressOf("web-two")));

        until("the node is degraded", () -> lab.degradation(lab.one).contains("bypassed by a routing rule"));
        lab.one.run(lab.degradation(lab.one).replaceFirst(".*Run '([^']*)'.*", "$1"));

        until("the node is well", () -> lab.degradation(lab.one).isEmpty());
        lab.awaitNetwork(lab.one);
    }

    @Test
    @Order(20)
    void theLastGuestTakesAllRulesWithIt() {
        SharedHostLab lab = CLUSTER.get();

        List.of("cluster delete shop", "instance delete web-one", "instance delete web-two")
                .forEach(command -> lab.covey(command + " --yes"));

        lab.covey("trash empty --forever");

        lab.awaitSuccess(
                "nothing is left",
                lab.two,
                "! { nft list tables; iptables -S; ls /sys/class/net; } | grep cvy- | grep -v members");
    }

    @Test
    @Order(21)
    void anUninstallRemovesItsRulesAlthoughPodmanCannotReleaseAnAddress() {
        SharedHostLab lab = CLUSTER.get();
        lab.startWeb(lab.one);
        lab.one.run(NAMES + "rm $leases");

        assertThat(lab.covey("uninstall --yes --keep-data 2>&1")).contains("has stopped, but its cleanup failed");

        assertThat(lab.one.run("podman ps -q; nft list tables | grep -E 'covey|cvy-'; :"))
                .isEmpty();
    }
}
