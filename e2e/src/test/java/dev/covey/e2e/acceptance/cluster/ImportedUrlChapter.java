package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A user holds only the link of a master that is then swapped out, as is its successor. */
final class ImportedUrlChapter {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final String AUTHORITIES = "/var/lib/covey/pki/authorities.crt";

    private final VpnTestCluster cluster;
    private final TestMachines machines;
    private final String app;
    private final LabHost first;
    private final LabHost second;
    private final LabHost third;
    private final LabHost phone;
    private final String pins;

    ImportedUrlChapter(VpnTestCluster cluster, String app) {
        this.cluster = cluster;
        this.machines = cluster.machines();
        this.app = app;
        this.first = cluster.active().orElseThrow();
        this.second = cluster.workers().getFirst();
        this.third = cluster.workers().getLast();
        this.phone = cluster.outsider("phone", 12);
        this.pins = Stream.of(first, second, third).map(ImportedUrlChapter::pin).collect(Collectors.joining(";"));
    }

    private static String pin(LabHost node) {
        return "sha256//"
                + node.run(
                                "openssl s_client -connect 127.0.0.1:8443 </dev/null 2>/dev/null | openssl x509 -noout -pubkey"
                                        + " | openssl pkey -pubin -outform der | openssl dgst -sha256 -binary | base64")
                        .strip();
    }

    void run() {
        phone.run("cat >/root/ca.crt <<'END'\n" + first.run("cat " + AUTHORITIES) + "\nEND");
        String link = createUser("loyal");
        String revoked = createUser("revoked");
        assertThat(link).startsWith("https://" + first.address() + ":8443/");
        aWorkerListensOnlyWhileALinkNamesIt(link);
        String ofPanel = importUser();
        String oldServer = new VpnSubscriber(phone, link).worker();

        machines.swap(first, second);
        machines.swap(second, third);
        VpnTestCluster.until("the former master answers a panel's link", () -> status(ofPanel) == 200);
        machines.covey(third, "user revoke moved --yes");
        assertThat(status(ofPanel)).isEqualTo(404);
        machines.covey(third, "panel delete old --yes");

        // Only a refreshed profile works from here on.
        machines.covey(third, "inbound delete --yes " + VpnTestCluster.inbound(cluster.worker(oldServer)));
        VpnTestCluster.until(
                "the profile changes",
                () -> !new VpnSubscriber(phone, link).worker().equals(oldServer));
        VpnSubscriber user = new VpnSubscriber(phone, link);
        RunningProcess running = user.start(app);
        VpnTestCluster.until("traffic flows", () -> user.downloads(1_000_000));
        running.close();

        nothingElseIsPublic();
        theCopyOutlivesARestart(link, revoked);
        aRestrictedConsoleIsHiddenFromStrangersAndVpnUsers(link);
        aFloodIsLimited();
    }

    private void aWorkerListensOnlyWhileALinkNamesIt(String link) {
        String token = link.substring(link.lastIndexOf('/') + 1);
        String usual = "https://%s:8443/feed".formatted(third.address());
        String own = "https://%s:2053/feed".formatted(third.address());
        assertThat(publicPorts(third)).isEmpty();

        machines.covey(
                first, "cluster update --subscription-urls %s,%s --subscription-port 2053".formatted(own, usual));
        assertThat(machines.value(first, "user link loyal")).isEqualTo(own + "/" + token);
        VpnTestCluster.until(
                "the named worker answers",
                () -> status(own + "/" + token) == 200 && status(usual + "/" + token) == 200);
        String ask = "curl -skv -m 20 https://%s:2053/feed/%s -o /dev/null 2>&1".formatted(first.address(), token);
        VpnTestCluster.until("the master answers", () -> phone.tried(SHORT, ask).matches("(?s).*< HTTP/[0-9.]+ 200.*"));
        assertThat(phone.run(ask + " | grep -E 'issuer:|subject:'"))
                .contains("issuer")
                .doesNotContainIgnoringCase("covey");
        assertBare404(phone, "", "https://%s:2053/".formatted(first.address()));
        assertThat(publicPorts(second)).isEmpty();

        machines.covey(first, "cluster update --subscription-urls '' --subscription-port 0 --yes");
        VpnTestCluster.until(
                "the worker closes its ports", () -> publicPorts(third).isEmpty());
    }

    /** Returns a link that another panel has issued for the first master. */
    private String importUser() {
        String url = "http://%s:2096/sub".formatted(first.address());
        machines.covey(first, "panel create old --software xui --link-url " + url);
        InProcessCli.client(first)
                .post(
                        "/v1/clusters/self/users/moved:import",
                        Map.of("panel", "old", "id", "1", "link", Map.of("token", "anna2")));
        return url + "/anna2";
    }

    private static String publicPorts(LabHost host) {
        return host.run("ss -Hltn '( sport = :8443 or sport = :2053 )' | grep -v 127.0.0.1 || true")
                .strip();
    }

    private void aRestrictedConsoleIsHiddenFromStrangersAndVpnUsers(String link) {
        LabHost master = third;
        String origin = "https://%s:8443".formatted(master.address());
        String vpn = "--socks5-hostname 127.0.0.1:2080";
        // The nodes' addresses are private here. A range opens only their public ports, as if they were not.
        String inbound = VpnTestCluster.inbound(cluster.worker(new VpnSubscriber(phone, link).worker()));
        machines.covey(master, "inbound update %s --allow-network 10.77.0.0/24".formatted(inbound));
        // Only a refreshed profile sends a private network into the tunnel.
        new VpnSubscriber(phone, link.replace(first.address(), master.address())).start(app);
        VpnTestCluster.until(
                "the VPN leads to the console",
                () -> response(phone, vpn, origin + "/healthz").contains("\"ok\""));

        // The phone is 10.77.0.12, and the range holds every node.
        machines.covey(master, "cluster update --console-networks 10.77.0.0/29,10.77.0.20");
        for (String path : List.of("/", "/install.sh", "/v1/openapi.json", "/v1/epoch")) {
            assertBare404(phone, "", origin + path);
        }
        assertBare404(phone, vpn, origin + "/");
        assertThat(response(cluster.site(), "", origin + "/healthz")).contains("\"ok\"");
        assertThat(status(link.replace(first.address(), master.address()))).isEqualTo(200);
        assertThat(status(link.replace(first.address(), second.address())))
                .as("relayed")
                .isEqualTo(200);

        String command =
                machines.tried(master, "join-info").replaceFirst("(?s).*?(covey=\\$\\(.*?\\)) && echo covey1-.*", "$1");
        LabHost late = machines.host("late", 13);
        assertThat(late.run(command + " && echo \"$covey\"")).containsPattern("folder='https://.*/package\\?ticket=");
        TestMachines.ready(late, machines.start(late, "join", "join " + machines.value(master, "join-info")));

        LabHost other = machines.host("other", 14);
        TestMachines.ready(other, machines.start(other, "create", "create other"));
        machines.covey(other, "cluster update --console-networks 10.77.0.20");
        new PortScan(machines.host("scanner", 15))
                .assertNothingIsRecognised(List.of(first, second, master, late, other));
    }

    private static String response(LabHost from, String options, String url) {
        return from.run("curl -ski --http1.1 -m 25 %s '%s'".formatted(options, url));
    }

    private static void assertBare404(LabHost from, String options, String url) {
        assertThat(response(from, options, url).strip().lines().filter(line -> !line.startsWith("Date: ")))
                .as(url)
                .containsExactly("HTTP/1.1 404 Not Found", "Content-Length: 0");
    }

    private String createUser(String name) {
        machines.covey(first, "user create " + name);
        return machines.value(first, "user link " + name);
    }

    private void nothingElseIsPublic() {
        String origin = "https://" + first.address() + ":8443";
        for (String path : List.of("/", "/healthz", "/readyz", "/metrics", "/v1/status", "/install.sh", "/sub/x")) {
            assertThat(status(origin + path)).as(path).isEqualTo(404);
            assertBare404(phone, "", origin + path);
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
        String flood = "curl -skNi --http1.1 -X POST 'https://" + second.address() + ":8443/[1-5000]'";
        String untilRefused = "exec 3< <(exec " + flood + "); grep -m1 -o 'HTTP/1.1 429' <&3; kill $!";
        assertThat(phone.tried(Duration.ofMinutes(2), untilRefused)).startsWith("HTTP/1.1 429");
    }

    /** Accepts only the keys that the three nodes had at the start, as an app that pins them does; else returns 0. */
    private int status(String url) {
        String curl = "curl -sk -m 25 --pinnedpubkey '" + pins + "' -o /dev/null -w '%{http_code}' ";
        return Integer.parseInt(phone.tried(SHORT, curl + url).strip());
    }
}
