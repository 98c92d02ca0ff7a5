package dev.covey.master.cluster.monitoring;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.process.ShellCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a master exports, and that the shipped dashboard, the alert rules and the documentation agree with it. */
final class PrometheusMetricsTest {
    private static final Path RULES = Path.of("../node/src/main/package/share/monitoring/alerts.yaml");
    private static final Path DASHBOARD = RULES.resolveSibling("dashboard.json");
    private static final Pattern SELECTOR = Pattern.compile("\\b((?:covey|process|jvm)_\\w+)(?:\\{([^}]*)})?");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)=~?\"([^\"$]*)\"");

    private final ClusterWithEverything cluster = new ClusterWithEverything();

    @AfterEach
    void stop() {
        cluster.fixture.close();
    }

    private String scrape() {
        return cluster.root.get("/metrics").text();
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> dashboardQueries() throws IOException {
        return Json.readTree(Files.readAllBytes(DASHBOARD)).findValuesAsString("expr");
    }

    @Test
    void theValuesAreThoseOfTheStoreAndTheHeartbeats() {
        assertThat(scrape().lines())
                .contains(
                        "covey_master_active 1.0",
                        "covey_node_state{node=\"edge\",state=\"Lost\"} 1.0",
                        "covey_node_state{node=\"edge\",state=\"Ready\"} 0.0",
                        "covey_node_cpu_usage_ratio{node=\"master-1\"} 0.25",
                        "covey_node_network_receive_bytes_total{node=\"master-1\"} 2000.0",
                        "covey_node_link_up{link=\"0\",master=\"master-1\",node=\"master-1\"} 1.0",
                        "covey_inbound_traffic_bytes_total{inbound=\"entry\",node=\"master-1\"} 600.0",
                        "covey_load_balancer_errors_total{name=\"shop\",node=\"master-1\"} 4.0",
                        "covey_instance_memory_used_bytes{name=\"db\"} 4096.0",
                        "covey_notification_failures{channel=\"syslog\",webhook=\"\"} 3.0",
                        "covey_resources{kind=\"users\"} 2.0");
    }

    @Test
    void usersAreOnlyCountedAndANodeCannotMakeUpLabels() {
        assertThat(scrape())
                .contains("covey_vpn_users{state=\"active\"} 1.0", "covey_vpn_users{state=\"expired\"} 1.0")
                .doesNotContain("alice", "made-up");
        cluster.seed.status(
                VpnKinds.USER, "alice", new UserStatus(UserStatus.State.EXPIRED, cluster.fixture.time.instant()));
        assertThat(scrape())
                .contains("covey_vpn_users{state=\"active\"} 0.0", "covey_vpn_users{state=\"expired\"} 2.0");
    }

    @Test
    void requestsAreCountedExceptReadinessChecks() {
        String refused = "covey_http_requests_total{code=\"4xx\"} ";
        assertThat(scrape()).contains(refused + "0.0");
        assertThat(cluster.root.get(SELF + "/users/nobody").status()).isEqualTo(404);
        assertThat(cluster.root.post("/readyz", "{}").status()).isEqualTo(405);
        assertThat(scrape()).contains(refused + "1.0");
    }

    @Test
    void aTokenCanBeLimitedToTheMetrics() {
        var made = cluster.root.post("/v1/tokens", "{\"name\": \"prometheus\", \"kinds\": [\"metrics\"]}");
        var scraper = cluster.fixture
                .caller()
                .with("Authorization", "Bearer " + made.json().path("token").asString());
        assertThat(scraper.get("/metrics").status()).isEqualTo(200);
        assertThat(scraper.get(SELF + "/users").code()).isEqualTo("token_scope");
    }

    @Test
    void aNodesHistoryIsServedForUpToAWeek() {
        String path = SELF + "/nodes/master-1/history?seconds=";
        var week = cluster.root.get(path + 604_800).json();
        assertThat(week.path("stepSeconds").asInt()).isEqualTo(1800);
        assertThat(week.at("/points/0/bytesPerSecond").asInt()).isEqualTo(1500);
        assertThat(cluster.root.get(path + 604_801).text()).contains("from 60 to 604800");
        assertThat(cluster.root.get(SELF + "/nodes/nobody/history").status()).isEqualTo(404);
    }

    @Test
    void everySelectorOfTheDashboardAndTheRulesFindsASeries() throws IOException {
        List<String> series = scrape().lines().toList();
        List<MatchResult> selectors = SELECTOR.matcher(Files.readString(RULES) + dashboardQueries())
                .results()
                .toList();
        assertThat(selectors).hasSizeGreaterThan(50);
        for (MatchResult selector : selectors) {
            List<Pattern> parts = MATCHER.matcher(selector.group(2) == null ? "" : selector.group(2))
                    .results()
                    .map(label -> Pattern.compile("[{,]%s=\"(%s)\"".formatted(label.group(1), label.group(2))))
                    .toList();
            assertThat(series)
                    .withFailMessage("no series matches %s", selector.group())
                    .anyMatch(line -> line.matches(selector.group(1) + "[{ ].*")
                            && parts.stream()
                                    .allMatch(part -> part.matcher(line).find()));
        }
    }

    @Test
    void theDocumentationListsExactlyTheExportedMetrics() throws IOException {
        String rows = Files.readString(Path.of("../docs/monitoring.md"))
                .lines()
                .filter(line -> line.startsWith("| `covey_"))
                .collect(Collectors.joining("\n"));
        assertThat(matches("`(covey_\\w+)`", rows))
                .containsExactlyInAnyOrderElementsOf(matches("# TYPE (covey_\\w+)", scrape()));
    }

    @Test
    @Tag("integration")
    void promtoolAcceptsTheMetricsAndTheDashboardsQueries(@TempDir Path folder) throws Exception {
        promtool("check metrics <" + Files.writeString(folder.resolve("metrics"), scrape()));
        List<String> queries = dashboardQueries();
        var rules = IntStream.range(0, queries.size())
                .mapToObj(i ->
                        Map.of("record", "query" + i, "expr", queries.get(i).replace("$__rate_interval", "5m")))
                .toList();
        byte[] file = Json.bytes(Map.of("groups", List.of(Map.of("name", "dashboard", "rules", rules))));
        promtool("check rules " + Files.write(folder.resolve("rules"), file));
    }

    @Test
    @Tag("integration")
    void everyAlertFiresWhenItShouldAndNotBefore() throws Exception {
        Path cases = Path.of("src/test/resources/monitoring/alerts-test.yaml");
        assertThat(matches("- alertname: (\\w+)", Files.readString(cases)))
                .isEqualTo(matches("- alert: (\\w+)", Files.readString(RULES)));
        promtool("check rules --lint-fatal " + RULES.toAbsolutePath());
        promtool("test rules " + cases.toAbsolutePath());
    }

    private static void promtool(String arguments) throws InterruptedException {
        var result = new ShellCommand(List.of(), Duration.ofMinutes(5)).run("promtool " + arguments, Map.of());
        assumeTrue(result.exitCode() != 127, "needs promtool");
        assertThat(result.exitCode()).as(result.output()).isZero();
    }
}
