package dev.covey.master.platform.api;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

final class ViewIndexTest {

    private static final String USERS = SELF + "/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aListAlwaysShowsWhatReadingEachUserShows(long seed) {
        Random random = new Random(seed);
        String plan = root.post(SELF + "/plans", json("{'name':'plan','dataLimitBytes':500}"))
                .json()
                .path("id")
                .asString();
        List<String> names = List.of("anna", "ben", "cleo", "Zoe", "ａ", "😀");
        for (int step = 0; step < 120; step++) {
            String name = names.get(random.nextInt(names.size()));
            String path = USERS + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8);
            long number = root.get(path).json().path("number").asLong(1);
            Instant soon = fixture.time.instant().plusSeconds(random.nextInt(5) + 1);
            switch (random.nextInt(8)) {
                case 0, 1 -> root.post(USERS, json("{'name':'%s','plan':'%s'}".formatted(name, plan)));
                case 2 -> root.patch(path, json("{'expiresAt':'%s'}".formatted(soon)));
                case 3 -> root.patch(path, json("{'name':'%s'}".formatted(names.get(random.nextInt(names.size())))));
                case 4 -> root.patch(SELF + "/plans/" + plan, json("{'name':'plan-%d'}".formatted(step)));
                case 5 -> count(number, random.nextInt(1000));
                case 6 -> fixture.time.advance(Duration.ofSeconds(2));
                default -> root.delete(path);
            }

            assertThat(withoutSince(root.get(USERS).json().path("items").valueStream()))
                    .as("step %d", step)
                    .containsExactlyInAnyOrderElementsOf(withoutSince(names.stream()
                            .map(each -> root.get(USERS + "/" + URLEncoder.encode(each, StandardCharsets.UTF_8)))
                            .filter(answer -> answer.status() == 200)
                            .map(TestApiClient.Answer::json)));
        }
    }

    /** Until the controller has stored a state, it dates from the moment at which the view is built. */
    private static List<JsonNode> withoutSince(Stream<JsonNode> users) {
        return users.<JsonNode>map(user -> {
                    ObjectNode copy = Json.readObject(Json.bytes(user));
                    copy.withObjectProperty("status").remove("since");
                    return copy;
                })
                .toList();
    }

    private void count(long number, long bytes) {
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view())
                        .put(new UsageCounter(bytes, 0, bytes).put(number)));
    }

    @Test
    void onlyTheViewsWhoseInputsHaveChangedAreBuiltAgainAndASmallHeapHasNoIndex() {
        create(50);
        ApiBuilder api = fixture.products.api(fixture.dependencies());
        AtomicInteger built = new AtomicInteger();
        api.views().add(VpnKinds.USER, (resource, spec, context) -> {
            built.incrementAndGet();
            return UserKind.UserView.of(resource, spec, context);
        });
        LiveState live = api.executor().live();
        var actor = new CommandActor("root", AccessRole.ADMIN);
        var index = new ViewIndex(VpnKinds.USER, api.reader()::local, live, Long.MAX_VALUE);
        ViewContext views = new ViewContext(api.reader().local(), live);
        assertThat(index.source(views, actor)).isPresent();

        count(7, 1000);
        root.post(SELF + "/flavors", json("{'name':'other','cpuMillis':1000,'memoryBytes':1073741824}"));

        assertThat(index.source(views, actor).orElseThrow().after(Optional.empty()))
                .hasSize(50);
        assertThat(built).hasValue(51);
        assertThat(new ViewIndex(VpnKinds.USER, api.reader()::local, live, 100_000).source(views, actor))
                .isEmpty();
    }

    @Test
    void aSortedListKeepsItsOrderFromTheSecondPageOnSoThatTrafficHidesNobody() {
        create(10);
        IntStream.rangeClosed(1, 10).forEach(number -> count(number, 100 - number));
        List<String> seen = new ArrayList<>();
        String query = USERS + "?limit=3&sort=-usedBytes";

        for (String next = query; !next.isEmpty(); ) {
            JsonNode page = root.get(next).json();
            seen.addAll(page.findValuesAsString("name"));
            if (seen.size() == 6) {
                count(10, 5000);
            }
            next = page.has("continue")
                    ? query + "&continue=" + page.path("continue").asString()
                    : "";
        }

        assertThat(seen)
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, 10).mapToObj(i -> "u" + i).toList());
    }

    @Test
    void aLargeAnswerIsCompressedForThoseWhoAsk() throws IOException {
        create(100);
        TestApiClient.Answer plain = root.get(USERS);

        TestApiClient.Answer packed =
                root.with("Accept-Encoding", "br, gzip;q=0.5").get(USERS);

        assertThat(packed.header("Content-Encoding")).isEqualTo("gzip");
        assertThat(packed.response().body().length).isLessThan(plain.response().body().length / 5);
        assertThat(new GZIPInputStream(
                                new ByteArrayInputStream(packed.response().body()))
                        .readAllBytes())
                .isEqualTo(plain.response().body());
        assertThat(root.with("Accept-Encoding", "gzip;q=0").get(USERS).text()).isEqualTo(plain.text());
    }

    private void create(int users) {
        root.post(
                USERS + ":bulk",
                json(IntStream.rangeClosed(1, users)
                        .mapToObj("{'name':'u%d'}"::formatted)
                        .collect(Collectors.joining(",", "{'action':'create','items':[", "]}"))));
    }
}
