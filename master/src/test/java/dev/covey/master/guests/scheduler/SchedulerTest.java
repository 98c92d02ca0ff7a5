package dev.covey.master.guests.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.guests.InstanceSpec.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SchedulerTest {

    private static final long GIBIBYTE = 1L << 30;
    private static final CandidateNode.NodeCapacity ROOM =
            new CandidateNode.NodeCapacity(4000, 8 * GIBIBYTE, 100 * GIBIBYTE, false, true);

    private static CandidateNode host(String id, String zone) {
        return new CandidateNode(id, zone, Optional.empty(), ROOM);
    }

    private static ResourceRequirements need(long gibibytes, Placement placement, Integer... ports) {
        Set<ClaimedItem.Port> tcp =
                Stream.of(ports).map(port -> new ClaimedItem.Port(port, false)).collect(Collectors.toSet());
        return new ResourceRequirements(500, gibibytes * GIBIBYTE, 0, tcp, false, false, placement, Set.of());
    }

    private static Optional<String> placed(Scheduler scheduler, ResourceRequirements requirements) {
        return scheduler.place(requirements).map(CandidateNode::id);
    }

    @Test
    void instancesAreSpreadAndMemoryIsNotOvercommitted() {
        Scheduler scheduler = new Scheduler(List.of(host("b", ""), host("a", ""), host("c", "")));
        ResourceRequirements requirements = need(1, Placement.NONE);
        Map<String, Integer> count = new TreeMap<>();
        for (Optional<String> at = placed(scheduler, requirements); at.isPresent(); ) {
            count.merge(at.get(), 1, Integer::sum);
            at = placed(scheduler, requirements);
        }
        assertThat(count).isEqualTo(Map.of("a", 7, "b", 7, "c", 7));
        assertThat(scheduler.why(requirements))
                .isEqualTo("No worker can take it: 3 without 1024 MiB of free memory (the most is" + " 768).");
    }

    @Test
    void countingFittingInstancesReservesTheirCapacity() {
        Scheduler scheduler = new Scheduler(List.of(host("b", ""), host("a", "")));
        assertThat(scheduler.countFitting(need(3, Placement.NONE), 3)).isEqualTo(3);
        assertThat(scheduler.countFitting(need(3, Placement.NONE), 3)).isEqualTo(1);
        assertThat(scheduler.countFitting(need(3, Placement.NONE), 3)).isZero();
    }

    @Test
    void placementConstraintsAreEnforced() {
        Scheduler scheduler = new Scheduler(List.of(host("a", "x"), host("b", "y")));
        assertThat(placed(scheduler, need(1, new Placement("", "y", "", "")))).contains("b");
        assertThat(placed(scheduler, need(1, new Placement("b", "", "", "")))).contains("b");
        ResourceRequirements apart = need(1, new Placement("", "", "web", ""));
        assertThat(placed(scheduler, apart)).contains("a");
        assertThat(placed(scheduler, apart)).contains("b");
        assertThat(placed(scheduler, apart)).isEmpty();
        assertThat(scheduler.why(apart)).contains("2 with another 'web'");
        assertThat(scheduler.why(need(1, new Placement("a", "y", "", ""))))
                .isEqualTo("No worker can take it: 1 not the requested node; 1 not in zone 'y'.");
    }

    @Test
    void instancesWithAffinityShareAWorkerAndMoveTogether() {
        ResourceRequirements together = need(3, new Placement("", "", "", "shop"));
        Scheduler scheduler = new Scheduler(List.of(host("a", ""), host("b", "")));
        assertThat(placed(scheduler, together)).contains("a");
        assertThat(placed(scheduler, together)).contains("a");
        assertThat(placed(scheduler, together)).isEmpty();
        assertThat(scheduler.why(together))
                .contains("1 without the others of 'shop'", "1 without 3072 MiB of free memory");
        CandidateNode lost = new CandidateNode("a", "", Optional.of("not ready"), ROOM);
        lost.allocate(together);
        lost.allocate(together);
        Scheduler after = new Scheduler(List.of(lost, host("b", ""), host("c", "")));
        assertThat(placed(after, together)).contains("b");
        assertThat(placed(after, together)).as("follows").contains("b");
    }

    @Test
    void aHostPortIsAllocatedOnce() {
        Scheduler scheduler = new Scheduler(List.of(host("a", "")));
        assertThat(placed(scheduler, need(1, Placement.NONE, 80, 443))).contains("a");
        assertThat(placed(scheduler, need(1, Placement.NONE, 443))).isEmpty();
        assertThat(placed(scheduler, need(1, Placement.NONE, 8080))).contains("a");
    }

    @Test
    void anUnschedulableInstanceGetsAReason() {
        CandidateNode drained = new CandidateNode("a", "", Optional.of("drained"), ROOM);
        Scheduler scheduler = new Scheduler(List.of(drained));
        assertThat(scheduler.place(need(1, Placement.NONE))).isEmpty();
        assertThat(scheduler.why(need(1, Placement.NONE))).contains("1 drained");
        assertThat(new Scheduler(List.of()).why(need(1, Placement.NONE))).contains("no worker");
    }

    @Test
    void placementDoesNotDependOnTheOrderOfNodes() {
        List<CandidateNode> hosts =
                IntStream.range(0, 20).mapToObj(i -> host("n" + i, "")).toList();
        List<CandidateNode> others =
                IntStream.range(0, 20).mapToObj(i -> host("n" + (19 - i), "")).toList();
        Scheduler one = new Scheduler(hosts);
        Scheduler two = new Scheduler(others);
        for (int i = 0; i < 60; i++) {
            ResourceRequirements requirements = need(1 + i % 3, Placement.NONE);
            assertThat(placed(one, requirements)).isEqualTo(placed(two, requirements));
        }
    }
}
