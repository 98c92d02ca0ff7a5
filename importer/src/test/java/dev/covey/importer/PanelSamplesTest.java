package dev.covey.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.importer.panel.SourcePanel;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.vpn.ImportReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Compares Covey after an import with what each real panel has answered. */
final class PanelSamplesTest {
    private static final Map<String, String> RESETS = Map.of(
            "day",
            "1d",
            "week",
            "7d",
            "month",
            "30d",
            "year",
            "365d",
            "DAY",
            "daily",
            "WEEK",
            "weekly",
            "MONTH",
            "monthly",
            "MONTH_ROLLING",
            "anniversary");
    private static final Map<String, String> XUI_RESETS = Map.of(
            "sam_renew",
            "30d",
            "hana_trojan",
            "monthly",
            "tia_monthly",
            "monthly:15",
            "quin_daily",
            "daily",
            "udo_calendar",
            "monthly");
    private static final Map<String, String> FORMATS = Map.of(
            "links-base64",
            "[\\w+/=\\s]+",
            "links",
            "\\w+://.*",
            "xray-json",
            "\\[.*outbounds.*",
            "sing-box",
            "\\{.*outbounds.*",
            "clash-yaml",
            ".*proxies.*");

    /** The parameters that mean the same as their absence. */
    private static final Set<String> DEFAULTS = Set.of("type=tcp", "extra={\"mode\":\"auto\"}");

    @ParameterizedTest
    @EnumSource
    void usersAndLinksAreThoseOfThePanel(PanelSample sample, @TempDir Path directory) throws IOException {
        JsonNode expected = sample.expected();
        try (var cluster = new ImportTarget(directory)) {
            cluster.api.patch(ImportClient.path("nodes", "m1"), Map.of("publicAddress", "vpn.example.com"));
            ImportReport report = cluster.apply(sample, sample.database());
            assertThat(report.hasRefusals()).as(report::toString).isFalse();
            assertThat(report.totals().created())
                    .isEqualTo(expected.path("users").size());
            var rows = cluster.state();
            assertThat(cluster.apply(sample, sample.database()).totals().updated())
                    .isZero();
            assertThat(cluster.state()).as("a repeated import changes nothing").isEqualTo(rows);

            TestApiClient app = new TestApiClient(cluster.linkOrigin).with("X-HWID", "invented-device-0000");
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> app.get("/").status() == 404);
            compareLines(cluster, sample, report);
            long mark = 1L << 50;
            for (JsonNode user : expected.path("users")) {
                String name =
                        user.at("/clients/0/email").asString(user.path("name").asString());
                compare(cluster, name, user);
                user.path("links")
                        .forEach(link -> assertThat(report.toString())
                                .doesNotContain(link.path("secret").asString()));
                // A limit that nobody else has shows whose subscription a path serves.
                cluster.api.patch(ImportClient.path("users", name), Map.of("dataLimitBytes", ++mark));
                for (JsonNode link : user.path("subscriptions")) {
                    assertThat(app.get(link.path("path").asString()).header("Subscription-Userinfo"))
                            .as("%s %s", name, link)
                            .contains("total=" + mark);
                }
            }
            assertThat(expected.path("refused"))
                    .isNotEmpty()
                    .allMatch(link -> app.get(link.path("path").asString()).status() == 404);
            assertThat(expected.path("forms")).isNotEmpty().allSatisfy(form -> compareForm(app, form));
        }
    }

    /** Compares the lines of the user who has the most, in order and parameter by parameter. */
    private static void compareLines(ImportTarget cluster, PanelSample sample, ImportReport report) throws IOException {
        JsonNode user = sample.expected()
                .path("users")
                .valueStream()
                .filter(each -> each.path("name").asString().startsWith("carla"))
                .findFirst()
                .orElseThrow();
        List<Map<String, String>> theirs = user.path("links").findValuesAsString("link").stream()
                .map(ServerLine::parameters)
                .toList();
        assertThat(cluster.lines(
                        user.at("/clients/0/email").asString(user.path("name").asString())))
                .zipSatisfy(
                        theirs,
                        (ours, line) -> line.forEach((name, value) -> {
                            String own = ours.getOrDefault(name, "");
                            if (name.equals("spx")) {
                                assertThat(report.toString()).contains("spiderX");
                            } else if (name.equals("ps") && sample.panel == SourcePanel.XUI) {
                                assertThat(value).startsWith(own);
                                assertThat(report.toString()).contains("that 3x-ui appends");
                            } else if (name.matches("sni|sid") && line.containsKey("pbk")) {
                                // The panel picks one of the inbound's values at random.
                                assertThat(new PanelSwitch(cluster.api, "old").inbounds())
                                        .anySatisfy(inbound -> assertThat(
                                                        inbound.path(name.equals("sni") ? "serverNames" : "shortIds")
                                                                .valueStream()
                                                                .map(JsonNode::asString))
                                                .contains(value, own));
                            } else if (!own.isEmpty() || !DEFAULTS.contains(name + "=" + value)) {
                                assertThat(own).as("%s of %s", name, line).isEqualTo(value);
                            }
                        }));
    }

    private static void compare(ImportTarget cluster, String name, JsonNode user) {
        JsonNode actual = cluster.get("users", name);
        List<JsonNode> parts =
                user.has("clients") ? user.path("clients").valueStream().toList() : List.of(user);
        JsonNode first = parts.getFirst();
        boolean unlimited =
                parts.stream().anyMatch(part -> part.path("limitBytes").asLong() == 0);
        List<String> ends =
                parts.stream().map(part -> time(part.path("expiresAt"))).toList();
        Map<String, Object> fields = Map.of(
                "usedBytes", sum(parts, "usedBytes"),
                "dataLimitBytes", unlimited ? 0 : sum(parts, "limitBytes"),
                "expiresAt", ends.contains("") ? "" : Collections.max(ends),
                "enabled", !first.path("state").asString().equalsIgnoreCase("disabled"),
                "holdSeconds", first.path("onHoldSeconds").asString(""),
                "holdUntil", time(first.path("onHoldDeadline")),
                "reset",
                        user.has("clients")
                                ? XUI_RESETS.getOrDefault(name, "")
                                : RESETS.getOrDefault(user.path("reset").asString(), ""),
                "deviceLimit", name.equals("two_devices") ? 2 : "",
                "addressLimit", name.equals("ip_limit") ? 2 : "");
        fields.forEach((field, value) -> assertThat(actual.path(field).asString(""))
                .as("%s of %s", field, name)
                .isEqualTo(value.toString()));
        assertThat(actual.path("note").asString()).startsWith(first.path("note").asString(""));
        assertThat(actual.hasNonNull("owner"))
                .as(name)
                .isEqualTo(user.path("owner").asString("").equals("reseller1"));
        assertThat(cluster.api
                        .list(ImportClient.path("users", name) + "/devices")
                        .path("items"))
                .hasSize(name.equals("two_devices") ? 2 : 0);
        Set<Integer> served = user.path("links")
                .valueStream()
                .filter(link -> link.path("connects").asBoolean(true))
                .map(link -> link.path("port").asInt())
                .filter(port -> port > 1)
                .collect(Collectors.toSet());
        if (!served.isEmpty() || user.path("state").asString("").equalsIgnoreCase("active")) {
            assertThat(ports(cluster, actual)).as("inbounds of " + name).hasSameElementsAs(served);
        }
    }

    private static List<Integer> ports(ImportTarget cluster, JsonNode user) {
        List<JsonNode> routes = user.path("routes").valueStream().toList();
        return new PanelSwitch(cluster.api, "old")
                .inbounds().stream()
                        .filter(inbound -> routes.isEmpty() || routes.contains(inbound.path("route")))
                        .map(inbound -> inbound.path("port").asInt())
                        .toList();
    }

    /** Covey also answers HEAD, and a closing slash without a redirect. */
    private static void compareForm(TestApiClient app, JsonNode form) {
        String method = form.path("method").asString();
        var answer = app.with("User-Agent", form.path("userAgent").asString())
                .send(method, form.path("path").asString(), Optional.empty());
        assertThat(answer.status()).isEqualTo(form.path("status").asInt() < 400 || method.equals("HEAD") ? 200 : 404);
        if (form.path("path").asString().endsWith("?format=info")) {
            assertThat(answer.json().isObject())
                    .as("as in 3x-ui 3; version 2 ignores the parameter")
                    .isTrue();
        } else if (form.hasNonNull("format")) {
            assertThat(answer.text())
                    .matches("(?s)" + FORMATS.getOrDefault(form.path("format").asString(), "\\{.*"));
        }
    }

    private static long sum(List<JsonNode> parts, String field) {
        return parts.stream().mapToLong(part -> part.path(field).asLong()).sum();
    }

    private static String time(JsonNode value) {
        String text = value.asString("");
        return text.isEmpty() || text.startsWith("2099")
                ? ""
                : OffsetDateTime.parse(text.matches(".*T[\\d:.]+") ? text + "Z" : text)
                        .toInstant()
                        .toString();
    }
}
