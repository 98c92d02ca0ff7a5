package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;

/** A user holds only the link of a master that is then swapped out, as is its successor. */
final class OldLinkChapter {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final String AUTHORITIES = "/var/lib/covey/pki/authorities.crt";

    private final VpnTestCluster cluster;
    private final TestMachines machines;
    private final String app;
    private final LabHost first;
    private final LabHost second;
    private final LabHost third;
    private final LabHost phone;

    OldLinkChapter(VpnTestCluster cluster, String app) {
        this.cluster = cluster;
        this.machines = cluster.machines();
        this.app = app;
        this.first = cluster.active().orElseThrow();
        this.second = cluster.workers().getFirst();
        this.third = cluster.workers().getLast();
        this.phone = cluster.outsider("phone", 12);
    }

    void run() {
        phone.run("cat >/root/ca.crt <<'END'\n" + first.run("cat " + AUTHORITIES) + "\nEND");
        String link = createUser("loyal");
        String revoked = createUser("revoked");
        assertThat(link).startsWith("https://" + first.address() + ":8443/");
        VpnTestCluster.until("any worker answers", () -> status(link.replace(first.address(), third.address())) == 200);
        String oldServer = new VpnSubscriber(phone, link).worker();

        machines.swap(first, second);
        machines.swap(second, third);

        // Only a refreshed profile works from here on.
        machines.covey(third, "inbound delete --yes " + VpnTestCluster.inbound(cluster.worker(oldServer)));
        VpnTestCluster.until(
                "the profile changes",
                () -> !new VpnSubscriber(phone, link).worker().equals(oldServer));
        VpnSubscriber user = new VpnSubscriber(phone, link);
        user.start(app);
        VpnTestCluster.until("traffic flows", () -> user.downloads(1_000_000));

        nothingElseIsPublic();
        theCopyOutlivesARestart(link, revoked);
        aFloodIsLimited();
    }

    private String createUser(String name) {
        machines.covey(first, "user create " + name);
        return machines.value(first, "user link " + name);
    }

    private void nothingElseIsPublic() {
        String origin = "https://" + first.address() + ":8443";
        for (String path : List.of("/", "/healthz", "/readyz", "/metrics", "/v1/status", "/install.sh", "/sub/x")) {
            assertThat(status(origin + path)).as(path).isEqualTo(404);
        }
        assertThat(machines.tried(phone, "login --token x --ca /root/ca.crt --server " + origin))
                .contains("not a master");
    }

    private void theCopyOutlivesARestart(String link, String revoked) {
        VpnTestCluster.until("the other link is relayed", () -> status(revoked) == 200);
        machines.covey(third, "user revoke revoked --yes");
        VpnTestCluster.until(
                "its copy is deleted",
                () -> first.run("ls /var/lib/covey/agent/subscriptions").lines().count() == 1);

        first.run("nft add table inet cut");
        first.run("nft add chain inet cut out '{ type filter hook output priority 0; }'");
        first.run("nft add rule inet cut out tcp dport 8443-8445 drop");
        cluster.restart(first);

        VpnTestCluster.until("the copy is served", () -> status(link) == 200);
        assertThat(status(revoked)).isEqualTo(503);
    }

    private void aFloodIsLimited() {
        String flood = "curl -skN --http1.1 -X POST 'https://" + second.address() + ":8443/[1-5000]'";
        String untilRefused = "exec 3< <(exec " + flood + "); grep -m1 -o too_many_requests <&3; kill $!";
        assertThat(phone.tried(Duration.ofMinutes(2), untilRefused)).startsWith("too_many_requests");
    }

    /** Verifies the certificate and its address, as an app does; returns 0 if that fails. */
    private int status(String url) {
        String curl = "curl -s -m 25 --cacert /root/ca.crt -o /dev/null -w '%{http_code}' ";
        return Integer.parseInt(phone.tried(SHORT, curl + url).strip());
    }
}
