package dev.covey.master.vpn.limits;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a user has paid for is neither lost nor given away. */
@Timeout(120)
final class UserBillingTest {

    private static final long DAY = 86_400;
    private static final String ANNA = SELF + "/users/anna";

    @AutoClose
    private final ApiFixture fixture = new ApiFixture();

    private final TestApiClient root = fixture.start().root();

    private JsonNode send(String request) {
        var answer = root.send(request);
        assertThat(answer.status()).as("%s: %s", request, answer.text()).isBetween(200, 299);
        return answer.json();
    }

    private JsonNode anna() {
        return root.get(ANNA).json();
    }

    private void importCsv(String file) {
        assertThat(root.post(SELF + "/users:bulk", Json.text(Map.of("action", "csv", "csv", file)))
                        .json()
                        .path("failed")
                        .asInt())
                .isZero();
    }

    /** Does what the controller does after a plan has changed. */
    private void followPlan() {
        Resources resources = new Resources(fixture.store.view());
        new ResourceSeeder(fixture.store)
                .change(VpnKinds.USER, anna().path("id").asString(), user -> PlanTerms.follow(user, resources));
    }

    @Test
    void aRepeatedImportWithEmptyCellsLiftsNoLimit() {
        send("POST plans {'name': 'basic', 'dataLimitBytes': 150, 'durationSeconds': 2592000, 'deviceLimit': 2}");
        String file = "name,plan,dataLimitBytes,expiresAt,deviceLimit\nanna,basic,,,";
        importCsv(file);
        JsonNode first = anna();

        importCsv(file);
        send("PATCH users/anna {'dataLimitBytes': null}");

        assertThat(first.path("dataLimitBytes").asLong()).isEqualTo(150);
        assertThat(anna()).isEqualTo(first);
        importCsv("name,dataLimitBytes,expiresAt\nanna,0,never");
        assertThat(anna().path("dataLimitBytes").asLong()).isZero();
        assertThat(anna().hasNonNull("expiresAt")).isFalse();
    }

    @Test
    void prepaidTimeOnHoldSurvivesOtherPlans() {
        send("POST plans {'name': 'held', 'durationSeconds': 2592000, 'onHold': true}");
        send("POST plans {'name': 'other', 'durationSeconds': 2592000, 'onHold': true}");
        send("POST plans {'name': 'running', 'durationSeconds': 2592000}");
        send("POST users {'name': 'anna', 'plan': 'held'}");
        send("PATCH plans/held {'durationSeconds': 0, 'onHold': false}");
        followPlan();
        send("POST users/anna:extend {'seconds': %d}".formatted(335 * DAY));

        assertThat(send("PATCH users/anna {'plan': 'other'}")
                        .path("holdSeconds")
                        .asLong())
                .isEqualTo(365 * DAY);
        assertThat(expiry(send("PATCH users/anna {'plan': 'running'}"))).isEqualTo(now() + 365 * DAY);
    }

    @Test
    void aPaymentAnswersWithTheNewStateAndCountsOnce() {
        send("POST users {'name': 'anna', 'expiresAt': '2001-01-01T00:00:00Z'}");
        assertThat(anna().at("/status/state").asString()).isEqualTo("expired");

        for (int attempt = 0; attempt < 2; attempt++) {
            JsonNode paid = root.with("Idempotency-Key", "\"order #7\"")
                    .post(ANNA + ":extend", "{\"seconds\": 86400}")
                    .json();
            assertThat(paid.at("/status/state").asString()).isEqualTo("active");
            assertThat(expiry(paid)).isEqualTo(now() + DAY);
        }
    }

    @Test
    void aPaymentThatWouldChangeNothingIsRefused() {
        send("POST users {'name': 'anna'}");

        assertThat(root.send("POST users/anna:extend {'seconds': 1}").code()).isEqualTo("unlimited");
        assertThat(root.send("POST users/anna:add-data {'bytes': 1}").code()).isEqualTo("unlimited");
    }

    @Test
    void aRefundOfAllTimeOnHoldEndsTheAccount() {
        send("POST users {'name': 'anna', 'holdSeconds': 100}");

        assertThat(send("POST users/anna:shorten {'seconds': 100}")
                        .at("/status/state")
                        .asString())
                .isEqualTo("expired");
    }

    /** What the seller has written down. */
    private static final class Ledger {
        final long[] plans = {1000, 2000};
        int plan;
        OptionalLong override = OptionalLong.empty();
        long added;
        long topUp;
        long end;

        long limit() {
            return override.orElse(plans[plan]) + added;
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anySequenceOfSalesAgreesWithALedger(long seed) {
        Random random = new Random(seed);
        Ledger ledger = new Ledger();
        send("POST plans {'name': 'p0', 'dataLimitBytes': 1000, 'durationSeconds': 2592000}");
        send("POST plans {'name': 'p1', 'dataLimitBytes': 2000, 'durationSeconds': 2592000}");
        ledger.end = expiry(send("POST users {'name': 'anna', 'plan': 'p0'}"));
        List<String> steps = new ArrayList<>();
        for (int i = 0; i < 150; i++) {
            steps.add(step(ledger, random));
            send(steps.getLast());
            followPlan();
            JsonNode user = anna();
            assertThat(List.of(
                            user.path("dataLimitBytes").asLong(),
                            user.path("topUpBytes").asLong(),
                            expiry(user)))
                    .as("%s", steps)
                    .containsExactly(ledger.limit(), ledger.topUp, ledger.end);
        }
    }

    /** Enters a random event into the ledger, and returns its request. Few sizes make values meet. */
    private String step(Ledger ledger, Random random) {
        long bytes = 1000L * random.nextInt(1, 4);
        long seconds = DAY * random.nextInt(1, 40);
        return switch (random.nextInt(9)) {
            case 0 -> {
                ledger.added += bytes;
                yield "POST users/anna:add-data {'bytes': %d}".formatted(bytes);
            }
            case 1 -> {
                ledger.topUp += bytes;
                yield "POST users/anna:add-data {'bytes': %d, 'once': true}".formatted(bytes);
            }
            case 2 -> {
                ledger.topUp = 0;
                yield "POST users/anna:reset";
            }
            case 3 -> {
                ledger.end = Math.max(ledger.end, now()) + seconds;
                yield "POST users/anna:extend {'seconds': %d}".formatted(seconds);
            }
            case 4 -> {
                ledger.end -= seconds;
                yield "POST users/anna:shorten {'seconds': %d}".formatted(seconds);
            }
            case 5 -> {
                ledger.plan = 1 - ledger.plan;
                ledger.override = OptionalLong.empty();
                ledger.end = Math.max(ledger.end, now() + 30 * DAY);
                yield "PATCH users/anna {'plan': 'p%d'}".formatted(ledger.plan);
            }
            case 6 -> {
                ledger.plans[ledger.plan] = bytes;
                yield "PATCH plans/p%d {'dataLimitBytes': %d}".formatted(ledger.plan, bytes);
            }
            case 7 -> {
                ledger.override = OptionalLong.empty();
                yield "PATCH users/anna {'dataLimitBytes': null}";
            }
            default -> {
                if (bytes != ledger.limit()) {
                    ledger.added = bytes == ledger.plans[ledger.plan] + ledger.added ? ledger.added : 0;
                    ledger.override = bytes == ledger.plans[ledger.plan] + ledger.added
                            ? OptionalLong.empty()
                            : OptionalLong.of(bytes);
                }
                yield "PATCH users/anna {'dataLimitBytes': %d}".formatted(bytes);
            }
        };
    }

    private long now() {
        return fixture.time.instant().getEpochSecond();
    }

    private static long expiry(JsonNode user) {
        return Instant.parse(user.path("expiresAt").asString()).getEpochSecond();
    }
}
