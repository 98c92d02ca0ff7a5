package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.net.URI;
import java.util.List;

/** The user "first" gives their link to a friend. Their limits and their traffic history hold on every node. */
final class SharedAccountChapter {
    private static final long DOWNLOAD = 100_000_000;

    private final VpnTestCluster cluster;
    private final TestMachines machines;
    private final LabHost friend;
    private final String link;

    SharedAccountChapter(VpnTestCluster cluster) {
        this.cluster = cluster;
        this.machines = cluster.machines();
        this.friend = cluster.outsider("friend", 16);
        this.link = cluster.value("user link first");
    }

    /** The friend uses another worker than the owner, so only the master can count both. */
    void aSecondAddressIsCut(VpnSubscriber owner, LabHost otherWorker, String app) {
        cluster.covey("route create far");
        cluster.covey("inbound create far --node %s --masquerade %s:443 --port 444 --route far"
                .formatted(otherWorker.name(), cluster.site().address()));
        cluster.covey("user update first --route far");
        VpnTestCluster.until(
                "the friend gets the other worker",
                () -> new VpnSubscriber(friend, link).worker().equals(otherWorker.address()));
        VpnSubscriber guest = new VpnSubscriber(friend, link);
        guest.start(app);
        cluster.covey("user update first --route ''");
        List<VpnSubscriber> both = List.of(owner, guest);
        VpnTestCluster.until("both have traffic", () -> both.stream().allMatch(user -> user.downloads(1_000)));

        cluster.covey("user update first --address-limit 1");
        var downloads = both.stream().map(user -> user.begin(DOWNLOAD)).toList();
        VpnTestCluster.until(
                "a second address on another worker is cut",
                () -> !downloads.stream().allMatch(VpnSubscriber.Slow::running));
        assertThat(downloads).map(VpnSubscriber.Slow::ends).containsExactlyInAnyOrder(true, false);

        cluster.covey("user update first --address-limit 2");
        VpnTestCluster.until(
                "a higher limit lets it in", () -> both.stream().allMatch(user -> user.downloads(5_000_000)));
        cluster.covey("inbound delete far --yes");
        cluster.covey("route delete far --yes");
    }

    void aStandbyRecordsADevice() {
        LabHost standby = cluster.standby();
        cluster.covey("user update first --device-limit 1");
        VpnTestCluster.until(
                "the standby knows the limit", () -> fetch(standby, "").contains("HWID"));
        assertThat(fetch(standby, "phone")).contains("Frankfurt");
        assertThat(fetch(standby, "tablet")).contains("limit").doesNotContain("Frankfurt");
    }

    /** Call it after the swaps, which made {@code worker} a master and a worker again. */
    void aWorkerRecordsADevice(LabHost master, LabHost worker) {
        assertThat(fetch(worker, "tablet")).contains("limit");
        String phone = machines.value(master, "user devices first").split(" ", 2)[0];
        machines.covey(master, "user forget-device first " + phone);
        assertThat(fetch(worker, "tablet")).contains("Frankfurt");
        assertThat(fetch(master, "phone")).contains("limit");
        assertThat(friend.run("curl -fsk '%s?format=html'".formatted(at(worker))))
                .contains("in the last 30 days", "1 of 1");
    }

    void theHistoryIsRestored(LabHost master) {
        assertHistoryAgrees(master);
        master.run("COVEY_BACKUP_PASSPHRASE='an iron, often' "
                + machines.command("backup schedule --to /root/backups --every 0h"));
        machines.covey(master, "backup save");
        LabHost spare = machines.host("spare", 6);
        master.run("base64 -w 60000 /root/backups/*.backup")
                .lines()
                .forEach(part -> spare.run("echo '%s' | base64 -d >> /root/saved".formatted(part)));
        spare.run("printf 'an iron, often' > /root/passphrase");
        TestMachines.ready(
                spare,
                machines.start(
                        spare, "restored", "backup restore /root/saved --passphrase-file /root/passphrase --force"));
        assertHistoryAgrees(spare);
    }

    /** Traffic may be counted between the two requests, so it asks again. */
    private void assertHistoryAgrees(LabHost master) {
        VpnTestCluster.until("history and counter agree on " + master.name(), () -> {
            long used =
                    TestMachines.asked(master, "users/first").path("usedBytes").asLong();
            return used > DOWNLOAD
                    && TestMachines.asked(master, "users/first/traffic")
                                    .at("/total/usedBytes")
                                    .asLong()
                            == used;
        });
        System.out.println(machines.covey(master, "user traffic first --by node"));
    }

    private String fetch(LabHost node, String device) {
        return friend.run("curl -fsk -H 'X-HWID: %s' '%s?format=links'".formatted(device, at(node)));
    }

    private String at(LabHost node) {
        return "https://" + node.address() + ":8443" + URI.create(link).getPath();
    }
}
