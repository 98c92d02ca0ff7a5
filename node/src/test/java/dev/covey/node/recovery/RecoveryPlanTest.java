package dev.covey.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Problem;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.recovery.RecoveryPlan.Other;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a recovery may be done, and what is said of it. */
class RecoveryPlanTest {

    private static final long MORE = 101;
    private static final long LESS = 99;

    private static RecoveryPlan plan(Other... others) {
        Set<String> voters = new HashSet<>(Set.of("m3"));
        Stream.of(others).forEach(other -> voters.add(other.candidate().id()));
        return new RecoveryPlan(RecoveryFixture.node(), RecoveryFixture.own(voters), List.of(others));
    }

    private static String code(RecoveryPlan plan, boolean acceptLoss) {
        return plan.refusal(acceptLoss).map(Problem::code).orElse("");
    }

    private static Other reachable(String name, long end) {
        return RecoveryFixture.reachable(name, RecoveryFixture.reach(name, 1, false, end));
    }

    @Test
    void recoveryIsAllowedIfNoOtherMasterResponds() {
        assertThat(code(plan(RecoveryFixture.silent("m1"), RecoveryFixture.silent("m2")), false))
                .isEmpty();
    }

    @Test
    void recoveryIsRefusedWhileThereIsAQuorum() {
        Other leads = RecoveryFixture.reachable("m1", RecoveryFixture.reach("m1", 1, true, LESS));
        assertThat(code(plan(leads, RecoveryFixture.silent("m2")), true)).isEqualTo("quorum_present");
        LocalReplica confirmed =
                LocalReplica.of(RecoveryFixture.reach("m3", 1, true, LESS), Set.of(), OptionalLong.empty());
        RecoveryPlan own = new RecoveryPlan(RecoveryFixture.node(), confirmed, List.of(RecoveryFixture.silent("m1")));
        assertThat(code(own, true)).isEqualTo("quorum_present");
    }

    @Test
    void theOnlyVoterRecoversAndLosesNothing() {
        RecoveryPlan plan = new RecoveryPlan(
                RecoveryFixture.node(), RecoveryFixture.own(Set.of("m3")), List.of(reachable("m1", LESS)));
        assertThat(code(plan, false)).isEmpty();
        assertThat(plan.possibleLoss()).contains("lost: nothing");
    }

    @Test
    void learnersDoNotCountTowardsAMajority() {
        RecoveryPlan plan = new RecoveryPlan(
                RecoveryFixture.node(),
                RecoveryFixture.own(Set.of("m1")),
                List.of(RecoveryFixture.silent("m1"), reachable("m2", LESS)));
        assertThat(code(plan, false)).isEmpty();
        assertThat(plan.possibleLoss()).contains("lost: the changes after revision 100");
    }

    @Test
    void recoveryOnAMasterThatIsBehindRequiresAcceptLoss() {
        Other[] five = {
            reachable("m1", MORE),
            RecoveryFixture.silent("m2"),
            RecoveryFixture.silent("m4"),
            RecoveryFixture.silent("m5")
        };
        assertThat(code(plan(five), false)).isEqualTo("survivor_behind");
        assertThat(plan(five).refusal(false).orElseThrow().message())
                .contains("revision 100", "'m1' with 101", "--accept-loss");
        assertThat(code(plan(five), true)).isEmpty();
        five[0] = reachable("m1", LESS);
        assertThat(code(plan(five), false)).isEmpty();
    }

    @Test
    void recoveryIsRefusedUnlessForcedWhileAQuorumIsPossible() {
        RecoveryPlan plan = plan(reachable("m1", LESS), RecoveryFixture.silent("m2"));
        assertThat(code(plan, false)).isEqualTo("quorum_possible");
        assertThat(code(plan, true)).isEmpty();
    }

    @Test
    void recoveryIsRefusedIfAnotherMasterHasAlreadyRecovered() {
        ReplicaPosition ahead = RecoveryFixture.reach("m2", 2, true, 5);
        RecoveryPlan plan = plan(RecoveryFixture.reachable("m2", ahead), RecoveryFixture.silent("m1"));
        assertThat(code(plan, true)).isEqualTo("recovered_elsewhere");
        assertThat(plan.refusal(true).orElseThrow().message()).contains("'m2' is in epoch 2", "covey quorum diverged");
    }

    @Test
    void thePlanShowsEachMastersRevisionAndOutcome() {
        PlanText text = new PlanText(plan(reachable("m1", LESS), RecoveryFixture.silent("m2")), RecoveryFixture.NOW);
        assertThat(String.join("\n", text.lines()))
                .contains("NO QUORUM FOR", "goes on alone", "is left outside, with 2 inbounds")
                .contains("no: no answer", "10 min ago", "5 min", "A new epoch begins", "m1, m2");
        var document = text.document(text.plan().refusal(false));
        assertThat(document.at("/refusal/code").asString()).isEqualTo("quorum_possible");
        assertThat(document.path("epoch").asString()).isEqualTo("1");
        assertThat(document.at("/items/0/revision").asLong()).isEqualTo(100);
    }
}
