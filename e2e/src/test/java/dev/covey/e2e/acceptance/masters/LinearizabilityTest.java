package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.masters.RecordedAttempt.Request;
import dev.covey.e2e.acceptance.masters.RecordedAttempt.User;
import dev.covey.e2e.lab.LabHost;
import dev.covey.runtime.task.TaskRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients contend for a few users through all three masters, while one master after another is paused, cut off and
 * killed. What they see must be linearizable; see docs/testing.md.
 */
@Tag("acceptance")
@Tag("shared")
final class LinearizabilityTest {

    private static final int CLIENTS = 12;
    private static final int HOT_KEYS = 3;
    /** The successful writes through each working master that each phase of a fault waits for. */
    private static final int WRITES = 25;

    private static final int MIN_OF_EACH_OUTCOME = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(1);

    private enum Fault {
        PAUSE,
        PARTITION,
        KILL
    }

    @Test
    void requestsAreLinearizableWhileMastersFail() {
        HistoryChecker checker = new HistoryChecker();
        long seed = Long.getLong("covey.seed", new Random().nextLong());
        System.out.println("LinearizabilityTest: -Dcovey.seed=" + seed);
        SharedCluster.borrow(cluster -> {
            try (TaskRunner tasks = new TaskRunner("history")) {
                new Scenario(cluster, tasks, new Random(seed)).run(checker, Integer.getInteger("covey.rounds", 1));
            }
        });
    }

    private static final class Scenario {
        private final SharedCluster cluster;
        private final TaskRunner tasks;
        private final Random random;
        private final HistoryRecorder recorder;
        private final Map<String, User> seen = new ConcurrentHashMap<>();
        private final List<String> allKeys = new ArrayList<>();
        /** Empty when the clients are to stop. */
        private volatile List<String> hotKeys = List.of();

        Scenario(SharedCluster cluster, TaskRunner tasks, Random random) {
            this.cluster = cluster;
            this.tasks = tasks;
            this.random = random;
            String token = cluster.machines.value(cluster.one, "token create history --role admin");
            this.recorder = new HistoryRecorder(token, tasks);
        }

        void run(HistoryChecker checker, int rounds) {
            changeHotKeys();
            var clients =
                    IntStream.range(0, CLIENTS).mapToObj(this::startClient).toList();
            try {
                awaitWrites(cluster.masters());
                for (int round = 0; round < rounds; round++) {
                    for (Fault fault : Fault.values()) {
                        survive(fault, round % 3 == 2);
                    }
                }
                hotKeys = List.of();
                clients.forEach(CompletableFuture::join);
                readAndDeleteAll();
            } finally {
                // A violation is also the best explanation for a scenario that got stuck.
                hotKeys = List.of();
                clients.forEach(client -> client.handle((_, _) -> true).join());
                Path directory = Path.of(System.getProperty("covey.root", ".."), "build", "linearizability");
                checker.verify(recorder.history(), directory, CHECK_TIMEOUT.multipliedBy(rounds));
            }
            assertEveryOutcomeOccurred();
        }

        private CompletableFuture<Void> startClient(int number) {
            var client =
                    new HotKeyClient(number, cluster.masters(), recorder, seen, new Random(random.nextLong()), tasks);
            return CompletableFuture.runAsync(
                    () -> {
                        for (List<String> keys = hotKeys; !keys.isEmpty(); keys = hotKeys) {
                            client.step(keys);
                        }
                    },
                    tasks);
        }

        /** The checker's time grows exponentially with the unknown outcomes of a key, so each fault gets new keys. */
        private void changeHotKeys() {
            hotKeys = IntStream.range(0, HOT_KEYS).mapToObj(_ -> newKey()).toList();
        }

        private String newKey() {
            allKeys.add("key" + allKeys.size());
            return allKeys.getLast();
        }

        private void survive(Fault fault, boolean hitsStandby) {
            List<User> before =
                    IntStream.range(0, 5).mapToObj(_ -> create(newKey())).toList();
            LabHost active = awaitActive(cluster.masters());
            List<LabHost> standbys = without(active);
            LabHost victim = hitsStandby ? standbys.get(random.nextInt(2)) : active;
            System.out.println(fault + " of " + victim.name());
            int start = recorder.history().size();
            inject(fault, victim);
            LabHost successor = awaitActive(without(victim));
            awaitWrites(without(victim));
            var probes = probe(victim, outdate(before, successor));
            if (fault == Fault.PAUSE) {
                // While its etcd stays paused, nothing tells the master that it was deposed.
                cluster.process(victim).resumeJava();
            }
            probes.forEach(CompletableFuture::join);
            assertThat(count(start, a -> isAt(victim, a) && a.failed()))
                    .as("requests that failed because of the " + fault)
                    .isPositive();
            heal(fault, victim);
            awaitWrites(cluster.masters());
            changeHotKeys();
        }

        private void inject(Fault fault, LabHost victim) {
            switch (fault) {
                case PAUSE -> cluster.process(victim).signal("STOP");
                case PARTITION -> victim.unplug();
                case KILL -> cluster.process(victim).signal("KILL");
            }
        }

        private void heal(Fault fault, LabHost victim) {
            switch (fault) {
                case PAUSE -> cluster.process(victim).signal("CONT");
                case PARTITION -> victim.plug();
                case KILL -> cluster.start(victim, "server");
            }
        }

        /**
         * Changes users that nobody else touches, and returns requests that a master with the old data would answer
         * wrongly. On a hot key, some concurrent write might excuse such an answer.
         */
        private List<Request> outdate(List<User> before, LabHost master) {
            Optional<User> none = Optional.empty();
            List<String> keys = before.stream().map(User::name).toList();
            String created = newKey();
            complete(master, recorder.write("POST", created, none));
            complete(master, recorder.request("DELETE", keys.get(0), none));
            complete(master, recorder.write("PATCH", keys.get(1), none));
            complete(master, recorder.write("PATCH", keys.get(2), none));
            complete(master, recorder.write("PATCH", keys.get(3), none));
            Optional<User> current =
                    complete(master, recorder.write("PATCH", keys.get(4), none)).answerUser();
            return List.of(
                    recorder.request("DELETE", created, none), // not 404
                    recorder.write("POST", keys.get(0), none), // not 409
                    recorder.request("GET", keys.get(1), none), // not the old note
                    recorder.restore(before.get(2)), // not "nothing to change"
                    recorder.write("PATCH", keys.get(3), Optional.of(before.get(3))), // not 200
                    recorder.write("PATCH", keys.get(4), current)); // not 412
        }

        private List<CompletableFuture<RecordedAttempt>> probe(LabHost victim, List<Request> requests) {
            return IntStream.range(0, requests.size())
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> recorder.send(CLIENTS + 1 + i, victim, requests.get(i), TIMEOUT), tasks))
                    .toList();
        }

        private User create(String key) {
            return complete(cluster.one, recorder.write("POST", key, Optional.empty()))
                    .answerUser()
                    .orElseThrow();
        }

        /** Repeats a request until it is done or refused. */
        private RecordedAttempt complete(LabHost master, Request request) {
            return Awaitility.await(request + " at " + master.name())
                    .atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .until(() -> recorder.send(CLIENTS, master, request, TIMEOUT), attempt -> !attempt.failed());
        }

        /** The reads show lost writes; the next test gets a cluster without users. */
        private void readAndDeleteAll() {
            for (String key : allKeys) {
                cluster.masters().forEach(master -> complete(master, recorder.request("GET", key, Optional.empty())));
                complete(cluster.one, recorder.request("DELETE", key, Optional.empty()));
            }
        }

        private static LabHost awaitActive(List<LabHost> hosts) {
            return Awaitility.await("a master is active")
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .until(() -> hosts.stream().filter(Scenario::isActive).findFirst(), Optional::isPresent)
                    .orElseThrow();
        }

        private static boolean isActive(LabHost host) {
            return TestMachines.answer(host, "/readyz").path("role").asString().equals("active");
        }

        private void awaitWrites(List<LabHost> masters) {
            int start = recorder.history().size();
            until(
                    "writes succeed through "
                            + masters.stream().map(LabHost::name).toList(),
                    () -> masters.stream().allMatch(master -> count(start, a -> isWriteAt(master, a)) >= WRITES));
        }

        private long count(int start, Predicate<RecordedAttempt> test) {
            return recorder.history().stream().skip(start).filter(test).count();
        }

        private static boolean isWriteAt(LabHost master, RecordedAttempt attempt) {
            return isAt(master, attempt)
                    && attempt.succeeded()
                    && !attempt.request().method().equals("GET");
        }

        private static boolean isAt(LabHost master, RecordedAttempt attempt) {
            return attempt.master().equals(master.name());
        }

        private List<LabHost> without(LabHost host) {
            return cluster.masters().stream()
                    .filter(other -> !other.equals(host))
                    .toList();
        }

        private void assertEveryOutcomeOccurred() {
            Map<String, Long> outcomes = recorder.history().stream()
                    .collect(Collectors.groupingBy(Scenario::outcome, TreeMap::new, Collectors.counting()));
            System.out.println(outcomes);
            String required = "POST 201,POST 409,GET 200,GET 404,PATCH 200,PATCH 404,PATCH If-Match 200,"
                    + "PATCH If-Match 412,DELETE 204,DELETE 404";
            assertThat(required.split(","))
                    .allSatisfy(outcome -> assertThat(outcomes.getOrDefault(outcome, 0L))
                            .as(outcome)
                            .isGreaterThanOrEqualTo(MIN_OF_EACH_OUTCOME));
        }

        private static String outcome(RecordedAttempt attempt) {
            Request request = attempt.request();
            return request.method()
                    + (request.ifMatch().isPresent() ? " If-Match " : " ")
                    + (attempt.failed() ? "failed" : String.valueOf(attempt.status()));
        }
    }
}
