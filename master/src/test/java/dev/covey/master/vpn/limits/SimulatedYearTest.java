package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.notifications.AlarmReceiver;
import dev.covey.master.cluster.notifications.OutboxController;
import dev.covey.master.cluster.notifications.WebhookEffect;
import dev.covey.master.cluster.notifications.WebhookMessage;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.ControllerRegistry;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Users live through 2031 in Berlin, hour by hour, while masters fail. The expected values use no time zone rules. */
final class SimulatedYearTest {

    private static final Instant START = Instant.parse("2031-01-01T12:00:00Z");
    private static final Instant SUMMER = Instant.parse("2031-03-30T01:00:00Z");
    private static final Instant WINTER = Instant.parse("2031-10-26T01:00:00Z");
    private static final Instant FIRST_USE = Instant.parse("2031-03-15T09:00:00Z");

    private final long randomSeed = Long.getLong("covey.seed", 35);
    private final Random random = new Random(randomSeed);
    private final FakeClock clock = new FakeClock(START);
    private final MemoryCluster cluster = MemoryCluster.of("m0", "m1", "m2");
    private final ResourceCache cache = new ResourceCache();
    private final List<Customer> customers = new ArrayList<>();
    private final Map<String, WebhookMessage> received = new LinkedHashMap<>();
    private int term;
    private int resets;
    private int deliveries;
    private ControllerEngine engine = lead();

    /** Sends one byte after each reset, or one an hour if they have a limit. */
    private static final class Customer {
        final String name;
        final Predicate<Instant> resetsAt;
        Instant from = START;
        Instant until = Instant.MAX;
        long limit = Long.MAX_VALUE;
        long used;
        long total;

        Customer(String name, Predicate<Instant> resetsAt) {
            this.name = name;
            this.resetsAt = resetsAt;
        }
    }

    @Test
    void everyResetExpiryAndEventHappensOnceAndOnTime() {
        createUsers();
        for (int hour = 0; hour < 365 * 24; hour++) {
            Instant now = START.plus(Duration.ofHours(hour));
            clock.advance(Duration.between(clock.instant(), now));
            stepOrFail(now.equals(SUMMER)
                    || now.equals(WINTER)
                    || random.nextInt(midnight(_ -> true).test(now) ? 2 : 100) == 0);
            TransactionBuilder traffic = new TransactionBuilder(store().view());
            customers.forEach(customer -> checkAndUse(customer, now, traffic));
            if (!traffic.isEmpty()) {
                new ResourceSeeder(store()).commit(traffic);
            }
            stepOrFail(now.equals(FIRST_USE) || customers.stream().anyMatch(each -> each.used == 400));
        }

        assertThat(events("held")).containsExactly("first_connected 03-15T09", "expiring 04-11T09", "expired 04-14T09");
        assertThat(events("absent")).containsExactly("expiring 06-28T00", "expired 07-01T00");
        assertThat(events("ending"))
                .containsExactly("first_connected 01-01T12", "expiring 10-23T01", "expired 10-26T01");
        assertThat(events("capped"))
                .hasSize(1 + 12 * 2)
                .contains("near_limit 02-17T14", "limited 02-21T18", "near_limit 07-17T13", "limited 07-21T17");
        assertThat(store().view().list("x/outbox/")).isEmpty();
        System.out.printf(
                "365 days: %d changes of master, %d resets, %d events in %d deliveries%n",
                term, resets, received.size(), deliveries);
    }

    private void createUsers() {

        new ResourceSeeder(store())
                .create("c", OwnClusterSpec.initial("").withTimeZone(Optional.of("Europe/Berlin")))
                .create("shop", AlarmReceiver.webhook("{'users': true}"));
        user("daily", "'reset':'daily'", midnight(_ -> true));
        user("weekly", "'reset':'weekly'", midnight(day -> day.getDayOfWeek() == DayOfWeek.MONDAY));
        user("sunday", "'reset':'weekly:sunday'", midnight(day -> day.getDayOfWeek() == DayOfWeek.SUNDAY));
        user("capped", "'reset':'monthly','dataLimitBytes':500", midnight(day -> day.getDayOfMonth() == 1)).limit = 500;
        // In Berlin this is the 31st.
        user(
                "own-day",
                "'reset':'anniversary','resetAnchor':'2030-12-30T23:30:00Z'",
                midnight(day -> day.getDayOfMonth() == day.lengthOfMonth()));
        user(
                "rolling",
                "'reset':'10d','resetAnchor':'2030-12-01T12:00:00Z'",
                at -> Duration.between(START, at).toHours() % 240 == 9 * 24);
        user("ending", "'reset':'monthly:15','expiresAt':'" + WINTER + "'", midnight(day -> day.getDayOfMonth() == 15))
                .until = WINTER;
        Customer held = user(
                "held",
                "'holdSeconds':2592000,'reset':'7d'",
                at -> at.isAfter(FIRST_USE) && Duration.between(FIRST_USE, at).toHours() % 168 == 0);
        held.from = FIRST_USE;
        held.until = Instant.parse("2031-04-14T09:00:00Z");
        Customer absent = user("absent", "'holdSeconds':2592000,'holdUntil':'2031-06-01T00:00:00Z'", _ -> false);
        absent.from = Instant.MAX;
        absent.until = Instant.parse("2031-07-01T00:00:00Z");
    }

    private Customer user(String name, String fields, Predicate<Instant> resetsAt) {
        customers.add(new Customer(name, resetsAt));
        UserSpec plain = ResourceSeeder.userSpec(customers.size(), 0, Optional.empty());
        ObjectNode settings =
                Json.tree(plain.settings()).setAll(Json.readObject(Json.utf8("{" + fields.replace("'", "\"") + "}")));
        new ResourceSeeder(store()).create(name, plain.withSettings(Json.read(settings, UserSettings.class)));
        return customers.getLast();
    }

    private static Predicate<Instant> midnight(Predicate<LocalDate> days) {
        return at -> {
            var local = at.atOffset(ZoneOffset.ofHours(at.isBefore(SUMMER) || !at.isBefore(WINTER) ? 1 : 2));
            return local.getHour() == 0 && days.test(local.toLocalDate());
        };
    }

    private void checkAndUse(Customer customer, Instant now, TransactionBuilder traffic) {
        if (now.isBefore(customer.until) && customer.resetsAt.test(now)) {
            customer.used = 0;
            resets++;
        }
        var user = new Resources(store().view(), cache).require(VpnKinds.USER, customer.name);
        boolean allowed = now.isBefore(customer.until) && customer.used < customer.limit;
        assertThat(Map.entry(
                        customer.total - user.spec().usedOffsetBytes(),
                        UserStatus.stateOf(user).allowsAccess()))
                .as("usage and access of %s at %s, seed %d", customer.name, now, randomSeed)
                .isEqualTo(Map.entry(customer.used, allowed));
        if (allowed && !now.isBefore(customer.from) && (customer.used == 0 || customer.limit < Long.MAX_VALUE)) {
            customer.used++;
            customer.total++;
            traffic.put(new UsageCounter(0, customer.total, customer.total)
                    .put(user.spec().number()));
        }
    }

    /** The master fails after a few steps, with its last transactions either committed or lost. */
    private void stepOrFail(boolean fails) {
        if (fails) {
            IntStream.range(0, random.nextInt(3)).forEach(_ -> engine.step(clock.nanos()));
            cluster.hold();
            engine.step(clock.nanos());
            if (random.nextBoolean()) {
                cluster.dropPending();
            }
            cluster.release();
            engine.stop();
            engine.step(clock.nanos());
            term++;
            engine = lead();
        }
        for (Duration wait = Duration.ZERO; wait.toMillis() < 100; wait = engine.step(clock.nanos())) {
            clock.advance(wait);
        }
    }

    private MemoryStore store() {
        return cluster.store("m" + term % 3);
    }

    private ControllerEngine lead() {
        cluster.elect("m" + term % 3);
        ClusterTime time = new ClusterTime(clock);
        time.begin(store().view(), false);
        return new ControllerEngine(
                        store().leadershipState().epoch().orElseThrow(),
                        new ControllerRegistry(List.of(new OutboxController(), new UserLimitController())),
                        new ControllerEngine.Dependencies(
                                store(),
                                new ResourceCache(),
                                time,
                                new SeededIdGenerator(term),
                                (effect, _) -> receive((WebhookEffect) effect)),
                        () -> {},
                        _ -> {})
                .start();
    }

    /** The receiver refuses every third message, and knows a repeated one by its id. */
    private CompletableFuture<String> receive(WebhookEffect effect) {
        if (++deliveries % 3 == 0) {
            return CompletableFuture.failedFuture(new IOException("HTTP status 503"));
        }
        received.put(effect.message().id(), effect.message());
        return CompletableFuture.completedFuture("HTTP status 204");
    }

    private List<String> events(String user) {
        return received.values().stream()
                .filter(message -> message.user().orElseThrow().name().equals(user))
                .map(message -> message.event().reason().replace("user_", "") + " "
                        + message.at().toString().substring(5, 13))
                .toList();
    }
}
