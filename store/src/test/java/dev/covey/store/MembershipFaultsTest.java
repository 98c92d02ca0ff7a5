package dev.covey.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.etcd.StoreDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the database from 1 to 3 to 5 to 3 to 1 voters, with a random fault in each step, while a writer increments a
 * counter. {@code -Dcovey.seed=N} repeats the choice of faults.
 */
class MembershipFaultsTest {

    private static final Duration OUTAGE = Duration.ofSeconds(3);

    @TempDir
    Path root;

    @Test
    void threeRoundsLoseNothing() {
        run(1, 3);
    }

    @Test
    @Tag("long")
    void hundredsOfRoundsLoseNothing() {
        run(4, Integer.getInteger("covey.rounds", 200) / 4);
    }

    /** Most of a round is waiting, so clusters take theirs side by side. Each needs half a core while it grows. */
    private void run(int clusters, int rounds) {
        long seed = Long.getLong("covey.seed", new Random().nextLong());
        System.out.println("MembershipFaultsTest: -Dcovey.seed=" + seed);
        try (TaskRunner tasks = new TaskRunner("faults")) {
            CompletableFuture<?>[] trials = new CompletableFuture<?>[clusters];
            for (int i = 0; i < clusters; i++) {
                Random random = new Random(seed + i);
                trials[i] = CompletableFuture.runAsync(() -> trial(random, rounds, tasks), tasks::executeHeavy);
            }
            CompletableFuture.allOf(trials).join();
        }
    }

    private void trial(Random random, int rounds, TaskRunner tasks) {
        try (TestCluster cluster = new TestCluster(root, Duration.ofSeconds(1))) {
            new Trial(cluster, random, tasks).run(rounds);
        }
    }

    private static final class Trial {
        private final TestCluster cluster;
        private final Random random;
        private final TaskRunner tasks;
        private final List<String> nodes = new ArrayList<>(List.of("a"));
        private final AtomicLong acknowledged = new AtomicLong();
        private volatile boolean over;
        private int joined;

        Trial(TestCluster cluster, Random random, TaskRunner tasks) {
            this.cluster = cluster;
            this.random = random;
            this.tasks = tasks;
        }

        void run(int rounds) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(this::write, tasks);
            try {
                for (int round = 0; round < rounds; round++) {
                    grow();
                    grow();
                    shrink();
                    shrink();
                }
            } catch (RuntimeException | AssertionError e) {
                nodes.forEach(node -> cluster.member(node).printState());
                throw e;
            } finally {
                over = true;
            }
            writer.join();
            System.out.printf("%d rounds, %d acknowledged writes%n", rounds, acknowledged.get());
        }

        /** Sends each request twice, and again until it is acknowledged. */
        private void write() {
            while (!over) {
                String next = Long.toString(acknowledged.get() + 1);
                StoreTransaction increment = StoreTestDsl.change(StoreTestDsl.put("counter", next))
                        .withId(new RequestId("writer", next, 0, 0));
                var attempts = cluster.claimants().stream()
                        .flatMap(store -> Stream.of(store.commit(increment), store.commit(increment)))
                        .toList();
                if (attempts.stream().anyMatch(attempt -> StoreTestDsl.get(attempt) instanceof CommitOutcome.Done)) {
                    acknowledged.incrementAndGet();
                }
                TaskRunner.pause(Duration.ofMillis(100));
            }
        }

        private void grow() {
            String[] added = {"n" + joined++, "n" + joined++};
            for (String node : added) {
                cluster.add(node, StoreConfig.Mode.MASTER).start();
                nodes.add(node);
            }
            withFault(2000, () -> cluster.promote(added));
            verify();
        }

        private void shrink() {
            Collections.shuffle(nodes, random);
            List<String> leaving = List.copyOf(nodes.subList(0, 2));
            withFault(300, () -> leaving.forEach(this::remove));
            nodes.removeAll(leaving);
            for (String node : leaving) {
                cluster.member(node).stop();
                StoreDirectory.deleteTree(cluster.member(node).directory.root());
            }
            verify();
        }

        private void remove(String node) {
            cluster.change(quorum -> quorum.transferLeadership(nodes.getLast()).thenCompose(_ -> quorum.remove(node)));
        }

        private void withFault(int withinMillis, Runnable step) {
            TestMember victim = cluster.member(nodes.get(random.nextInt(nodes.size())));
            CompletableFuture<Void> running = CompletableFuture.runAsync(step, tasks);
            TaskRunner.pause(Duration.ofMillis(random.nextInt(withinMillis)));
            switch (random.nextInt(4)) {
                case 0 -> victim.signalEtcd("KILL");
                case 1 -> {
                    victim.signalEtcd("STOP");
                    TaskRunner.pause(OUTAGE);
                    victim.signalEtcd("CONT");
                }
                case 2 -> {
                    victim.stopJava();
                    TaskRunner.pause(OUTAGE);
                    victim.start();
                }
                default -> {
                    victim.signalEtcd("KILL");
                    victim.stopJava();
                    victim.start();
                }
            }
            running.join();
        }

        private void verify() {
            long before = acknowledged.get();
            TestCluster.until("writes go on", () -> acknowledged.get() > before);
            for (String node : nodes) {
                long atLeast = acknowledged.get();
                StoreView view = cluster.confirmed(node);
                long counter = Long.parseLong(StoreTestDsl.text(view, "counter"));
                assertThat(counter).as("no write is lost").isGreaterThanOrEqualTo(atLeast);
                assertThat(view.get("counter").orElseThrow().version())
                        .as("each write is applied once")
                        .isEqualTo(counter);
            }
            TestCluster.until(
                    "all of " + nodes + " vote",
                    () -> Set.copyOf(cluster.voters()).equals(Set.copyOf(nodes)));
        }
    }
}
