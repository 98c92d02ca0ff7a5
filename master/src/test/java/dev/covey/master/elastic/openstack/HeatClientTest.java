package dev.covey.master.elastic.openstack;

import static dev.covey.master.elastic.openstack.TestStacks.OWNER;
import static dev.covey.master.elastic.openstack.TestStacks.guarded;
import static dev.covey.master.elastic.openstack.TestStacks.leaving;
import static dev.covey.master.elastic.openstack.TestStacks.order;
import static dev.covey.master.elastic.openstack.TestStacks.scattered;
import static dev.covey.master.elastic.openstack.TestStacks.server;
import static dev.covey.master.elastic.openstack.TestStacks.serverOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.openstack.DesiredStack.Server;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.groups.ObservedStack.State;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Against a real Heat, which the usual variables of the environment name: {@code OS_AUTH_URL} and so on. Its cloud has
 * the images app-v1, app-v2 and app-bad, the flavor m1.tiny, the keypair lab, the networks backend and public, and the
 * zone example.test.
 */
@Tag("heat")
@Tag("integration")
class HeatClientTest {

    private static final String NAME = "covey-heat-test";

    /** Heat tries five more times to create a failed server, after random pauses that can add up to over a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final Clock clock = Clock.system();
    private final StackReconciler stacks = new StackReconciler(clock);
    private final CloudCredentials credentials = new CloudCredentials(
            variable("OS_AUTH_URL"),
            "",
            variable("OS_USERNAME"),
            variable("OS_USER_DOMAIN_ID"),
            variable("OS_PROJECT_NAME"),
            variable("OS_PASSWORD"),
            "");

    private final Set<String> made = new HashSet<>();

    private static String variable(String name) {
        return Objects.requireNonNull(System.getenv(name), name);
    }

    @AfterEach
    void removeIt() {
        long begun = clock.nanos();
        await().atMost(Duration.ofMinutes(1)).until(() -> stacks.remove(credentials, NAME, OWNER, () -> {}));
        say("removed", begun);
        assertThat(made).hasSizeGreaterThan(9);
        assertThat(leftovers()).isEmpty();
    }

    private OpenStackSession cloud() {
        OpenStackHttpClient client = new OpenStackHttpClient(TIMEOUT);
        return new OpenStackSession(client, new KeystoneClient(client, clock), credentials);
    }

    private void deleteByHand(String path) {
        OpenStackResponse response = cloud().ask(OpenStackService.OCTAVIA, "DELETE", path, Optional.empty());
        assertThat(response.isSuccess()).as(response.toString()).isTrue();
    }

    /** Remembers what the stack has in the cloud now. */
    private void note() {
        HeatClient heat = new HeatClient(cloud());
        heat.find(NAME).stream()
                .flatMap(stack -> heat.parts(stack).stream())
                .map(HeatClient.StackResource::id)
                .filter(id -> !id.isEmpty())
                .forEach(made::add);
    }

    /** What the cloud holds; only the lab's tells. */
    private Optional<JsonNode> all() {
        OpenStackSession session = cloud();
        URI compute =
                URI.create(session.keystone().token(credentials).catalogue().url(OpenStackService.NOVA, ""));
        var question = new OutboundRequest("GET", compute.resolve("/_dump"), OutboundPolicy.ADMINISTRATOR);
        OpenStackResponse dump = session.client().send("the cloud", question, "");
        return Optional.of(dump).filter(OpenStackResponse::isSuccess).map(d -> Json.readTree(d.body()));
    }

    /** What of it the cloud still holds. */
    private List<String> leftovers() {
        String all = all().map(JsonNode::toString).orElse("");
        return made.stream().filter(all::contains).toList();
    }

    /** The user data that a server was given. */
    private String describe(String name) {
        return all().stream()
                .flatMap(all -> all.path("servers").valueStream())
                .filter(server -> server.path("name").asString("").equals(name))
                .map(server -> server.path("user_data").asString(""))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void serversAreCreatedDrainedRemovedAndReplaced() {
        Server one = server("a-1", "app-v1");
        Server two = server("a-2", "app-v1");
        Server three = server("a-3", "app-v2");
        ObservedStack made = settled("two servers", one, two);
        assertThat(made.address()).startsWith("203.0.113.");
        assertThat(made.domain()).isEqualTo(NAME + ".example.test");
        assertThat(made.servers()).containsOnlyKeys("a-1", "a-2");
        assertThat(made.servers().values()).allSatisfy(server -> {
            assertThat(server.answers()).isTrue();
            assertThat(server.address()).startsWith("10.9.0.");
        });

        ObservedStack grown = settled("a third of another image", one, two, three);
        assertThat(serverOf(grown, "a-1")).isEqualTo(serverOf(made, "a-1"));
        settled("one drained", leaving(one), two, three);
        ObservedStack shrunk = settled("the drained one removed", two, three);
        assertThat(shrunk.servers()).containsOnlyKeys("a-2", "a-3");
        Server four = server("a-4", "app-v2");
        ObservedStack before = settled("one replaced", four, three);
        assertThat(stacks.connections(credentials, before.balancer())).isZero();
        deleteByHand("/lbaas/loadbalancers/" + before.balancer() + "?cascade=true");
        awaited("the load balancer again", seen -> seen.state() == State.COMING, order(NAME, four, three));
        ObservedStack again = settled("with all that hangs on it", four, three);
        assertThat(again.balancer()).isNotEqualTo(before.balancer());
        assertThat(serverOf(again, "a-4").answers()).isTrue();
        DesiredStack guarded = guarded(order(NAME, four, three));
        ObservedStack with = awaited("a bastion", seen -> seen.state() == State.SETTLED, guarded);
        assertThat(with.bastion()).startsWith("203.0.113.").isNotEqualTo(with.address());
        assertThat(settled("no bastion", four, three).bastion()).isEmpty();
    }

    @Test
    void serversGetTheirOwnAddressesInTheirUserData() {
        Server one = server("d-1", "app-v1");
        DesiredStack order = scattered(NAME, one, server("d-2", "app-v1"), server("d-3", "app-v1"));
        ObservedStack made = awaited("three", seen -> seen.state() == State.SETTLED, order);
        assertThat(serverOf(made, "d-1").state()).isEqualTo(ObservedStack.Server.State.RUNNING);
        assertThat(made.balancer()).isEmpty();
        assertThat(describe("web-d-1")).contains("echo hi 203.0.113.");
        awaited("one", seen -> seen.state() == State.SETTLED, scattered(NAME, one));
    }

    @Test
    void aBadImageShowsItsFailureAndIsDropped() {
        Server good = server("b-1", "app-v1");
        settled("one server", good);
        ObservedStack failed =
                awaited("a bad one", seen -> seen.state() == State.FAILED, order(NAME, good, server("b-2", "app-bad")));
        assertThat(failed.why()).contains("No valid host was found");
        assertThat(serverOf(failed, "b-1").answers()).isTrue();
        assertThat(serverOf(failed, "b-2").state()).isEqualTo(ObservedStack.Server.State.FAILED);
        settled("another instead of it", good, server("b-3", "app-v2"));
    }

    @Test
    void theDesiredStackMayChangeWhileHeatIsBusy() {
        Server one = server("c-1", "app-v1");
        awaited("one begun", seen -> !seen.stack().isEmpty(), order(NAME, one));
        awaited("a bad one besides", seen -> seen.state() == State.COMING, order(NAME, one, server("c-2", "app-bad")));
        ObservedStack made = settled("another instead", one, server("c-3", "app-v2"));
        assertThat(made.servers()).containsOnlyKeys("c-1", "c-3");
        settled("none at all");
    }

    private ObservedStack settled(String what, Server... servers) {
        return awaited(what, seen -> seen.state() == State.SETTLED, order(NAME, servers));
    }

    private ObservedStack awaited(String what, Predicate<ObservedStack> is, DesiredStack order) {
        long begun = clock.nanos();
        AtomicReference<ObservedStack> last = new AtomicReference<>(ObservedStack.NONE);
        await().until(() -> {
            ObservedStack seen = stacks.reconcile(credentials, order, () -> {});
            if (!seen.equals(last.getAndSet(seen))) {
                System.out.println("   " + seen);
            }
            return is.test(seen);
        });
        say(what, begun);
        note();
        return last.get();
    }

    private void say(String what, long begun) {
        System.out.printf("%s: %.1f s%n", what, clock.since(begun).toMillis() / 1000.0);
    }

    private static org.awaitility.core.ConditionFactory await() {
        return Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1));
    }
}
