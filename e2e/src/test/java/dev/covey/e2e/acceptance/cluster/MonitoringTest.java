package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Metrics, the charts' history and the support bundle of real masters. */
@Tag("acceptance")
@Tag("shared")
final class MonitoringTest {
    private static final String DATA = "/var/lib/covey";

    @Test
    void theClustersMetricsAndHistoryMoveWithTheActiveMaster() {
        assumeTrue(TestMachines.onPath("promtool").isPresent(), "needs promtool");
        SharedCluster.borrow(cluster -> {
            String token = cluster.machines.value(cluster.one, "token create scraper --role viewer");
            assertThat(cluster.one.run("curl -sk -o /dev/null -w '%{http_code}' https://127.0.0.1:8443/metrics"))
                    .isEqualTo("401");
            until(
                    "all nodes are exported",
                    () -> scrape(cluster.one, token).contains("cpu_usage_ratio{node=\"three\"}"));
            assertThat(scrape(cluster.one, token)).contains("covey_quorum_voters 3.0", "name=\"two\",use=\"node\"");
            assertThat(scrape(cluster.two, token))
                    .contains("covey_master_active 0.0")
                    .doesNotContain("covey_node_");
            int known = history(cluster.one).size();
            until("a whole step has passed", () -> history(cluster.one).size() >= known + 2);
            String lastStep = history(cluster.one).getLast();

            until("two is the active master", () -> {
                String _ = cluster.machines.tried(cluster.one, "master transfer two");
                return scrape(cluster.two, token).contains("covey_node_state");
            });

            assertThat(history(cluster.two).getFirst()).isLessThan(lastStep);
            cluster.machines.covey(cluster.one, "token delete scraper --yes");
        });
    }

    /** Fails unless promtool finds nothing to object to. */
    private static String scrape(LabHost host, String token) {
        return host.run(
                "curl -fsSk -H 'Authorization: Bearer %s' https://127.0.0.1:8443/metrics >/tmp/metrics".formatted(token)
                        + " && promtool check metrics </tmp/metrics && cat /tmp/metrics");
    }

    /** The starts of the steps. */
    private static List<String> history(LabHost host) {
        return TestMachines.asked(host, "nodes/three/history").findValuesAsString("at");
    }

    @Test
    void aSupportBundleHoldsTheClustersStateAndNoneOfItsSecrets() {
        SharedCluster.borrow(cluster -> {
            TestMachines machines = cluster.machines;
            LabHost one = cluster.one;
            List<String> secrets = plantSecrets(machines, one);

            machines.covey(one, "support-bundle /tmp/bundle.zip");

            assertThat(machines.tried(one, "support-bundle /tmp/bundle.zip")).contains("already exists");
            assertThat(one.run("stat -c %a /tmp/bundle.zip")).isEqualTo("600\n");
            one.run("cd /tmp && python3 -m zipfile -e bundle.zip .");
            assertThat(one.run("cat /tmp/covey-support/bundle.json")).doesNotContainPattern("\\.(json|txt): ");
            assertThat(one.run("cd /tmp/covey-support && grep -r '' ."))
                    .contains("cluster/nodes.json", "logs/store/etcd.log", "covey_quorum_voters", "a careless line")
                    .contains("hook.example.org", "bundled-instance")
                    .doesNotContain(secrets);
            for (String made : List.of("instance", "image", "flavor", "user", "token", "secret")) {
                machines.covey(one, "%1$s delete bundled-%1$s --yes".formatted(made));
            }
            machines.covey(one, "webhook delete pager --yes");
            machines.covey(one, "trash empty --forever");
        });
    }

    /** The generated ones are also written to a log, as a bug might do. */
    private static List<String> plantSecrets(TestMachines machines, LabHost host) {
        String subscription = machines.covey(host, "user create bundled-user")
                + machines.covey(host, "user link bundled-user -o json");
        String url = subscription.replaceAll("(?s).*(https://[^\\s\"]*/sub/\\w+).*", "$1");
        String token = machines.value(host, "token create bundled-token --role viewer");
        String join = machines.value(host, "join-info --ttl 1m");
        String local = Json.readTree(Json.utf8(host.run("cat " + DATA + "/run/local.json")))
                .path("token")
                .asString();
        String key = host.run("cat " + DATA + "/pki/node.key");
        host.run("mkdir -p %1$s/log && cat >>%1$s/log/covey.log <<'END'\na careless line %2$s\nEND"
                .formatted(DATA, String.join("\n", url, token, join, local, key)));

        host.run("printf planted-value >/tmp/value && tar -C /tmp -cf /tmp/image.tar value");
        machines.covey(host, "secret create bundled-secret --from-file /tmp/value");
        machines.covey(host, "webhook create pager --url https://hook.example.org/planted-path --severity alarm");
        machines.covey(host, "image import bundled-image /tmp/image.tar");
        machines.covey(host, "flavor create bundled-flavor --cpu 1 --memory 64MiB");
        machines.covey(
                host,
                "instance create bundled-instance --image bundled-image --flavor bundled-flavor --no-wait"
                        + " --zone nowhere --env DSN=planted-variable -- /bin/app planted-argument");

        List<String> secrets = new ArrayList<>(List.of("planted-", "bundled-user", token, join, local));
        secrets.add(url.substring(url.lastIndexOf('/') + 1));
        secrets.addAll(host.run("cat " + DATA + "/pki/*.key | grep -aE '^[A-Za-z0-9+/]{64}$'")
                .lines()
                .toList());
        return secrets;
    }
}
