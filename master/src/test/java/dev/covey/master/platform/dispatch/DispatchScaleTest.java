package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FromMaster.MessageCase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A large cluster: prints what it costs, asserts only what does not depend on the machine. */
@Tag("long")
class DispatchScaleTest {
    private static final int USERS = 100_000;
    private static final int NODES = 100;

    private final DispatchFixture bench = new DispatchFixture();

    private void seed() {
        bench.seed.route("a").route("b");
        for (int n = 0; n < NODES; n++) {
            bench.seed.node("n" + n, NodeRole.WORKER).inbound("i" + n, "n" + n, n % 2 == 0 ? "a" : "b");
        }
        bench.activeUsers(1, USERS, n -> n % 3 == 0 ? new String[] {"a"} : new String[0]);
    }

    private static void print(String what, long since) {
        System.out.printf(
                "%s: %d ms%n", what, Duration.ofNanos(System.nanoTime() - since).toMillis());
    }

    @Test
    void aHundredWorkersWithAHundredThousandUsersResumeAndGetChanges() {
        seed();
        long start = System.nanoTime();
        bench.settle();
        print("load", start);
        start = System.nanoTime();
        FakeAgent first = bench.agent("n0").register();
        bench.settle();
        print("one full set", start);
        FakeAgent second = bench.agent("n1").register();
        bench.settle();
        SetHash even = first.hash;
        SetHash odd = second.hash;
        assertThat(first.items).hasSize(USERS + 1);

        start = System.nanoTime();
        List<FakeAgent> agents = new ArrayList<>();
        for (int n = 2; n < NODES; n++) {
            SetHash users = n % 2 == 0 ? even.xor(bench.hashOf("i0", "n0")) : odd.xor(bench.hashOf("i1", "n1"));
            FakeAgent agent = bench.agent("n" + n);
            agent.register(users.xor(bench.hashOf("i" + n, "n" + n)).bytes(), 0);
            agents.add(agent);
        }
        bench.settle();
        print("98 agents resumed", start);
        assertThat(agents).allMatch(a -> a.count(MessageCase.WELCOME) == 1);
        assertThat(agents).allMatch(a -> sizes(a).equals(List.of(0)));

        start = System.nanoTime();
        bench.activeUser("late", USERS + 41);
        bench.settle();
        print("one user told to 100 agents", start);
        assertThat(agents).allMatch(a -> sizes(a).equals(List.of(0, 1)));
    }

    /** How many items each message to an agent has set or removed. */
    private static List<Integer> sizes(FakeAgent agent) {
        return agent.assignments().stream()
                .map(message -> message.getSetCount() + message.getRemoveCount())
                .toList();
    }
}
