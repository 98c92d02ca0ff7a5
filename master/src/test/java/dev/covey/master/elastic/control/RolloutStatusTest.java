package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.guests.GuestKinds;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The phase of a rollout, and its progress deadline. */
final class RolloutStatusTest {
    private final ElasticFixture web = new ElasticFixture(2);

    private RolloutStatus status(int version) {
        return RolloutStatus.of(web.bench.resources(), ElasticFixture.WEB, version, web.bench.time.now());
    }

    private void create(String settings) {
        web.create(ElasticFixture.WEB, "{'port': 80, 'rollout': {'mode': 'rolling', 'minReady': 1}, " + settings + "}")
                .pass(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            # updates, separated by ';'                         | seconds | version | phase | updated | message
            {}                                                  | 0  | 1 | COMPLETE    | 2 | 2 instances are healthy
            {'image': 'two'}                                    | 0  | 2 | PROGRESSING | 0 | ""
            {'image': 'two'}                                    | 30 | 2 | COMPLETE    | 2 | 2 instances are healthy
            {'image': 'two'}                                    | 30 | 1 | COMPLETE    | 0 | healthy
            {'image': 'two', 'releaseCommand': 'migrate'}       | 5  | 2 | RELEASING   | 0 | release command
            {'image': 'two', 'rollout': {'canary': 1}}          | 30 | 2 | PAUSED      | 1 | 1 of 2 instances
            {'image': 'two', 'rollout': {'mode': 'lazy'}}       | 5  | 2 | DEFERRED    | 0 | from now on
            {'image': 'broken', 'startupTimeoutSeconds': 5}     | 20 | 2 | ROLLED_BACK | 0 | was rolled back
            {'image': 'broken'}; {'image': 'two'}               | 1  | 2 | SUPERSEDED  | 0 | A newer change
            """)
    void thePhaseFollowsFromTheStoredRows(
            String updates, int seconds, int version, RolloutPhase phase, int updated, String message) {
        create("'minSize': 2, 'maxSize': 2");
        for (String update : updates.split(";", -1)) {
            web.patch(update);
            web.pass(seconds);
        }
        RolloutStatus status = status(version);
        assertThat(status.phase()).isEqualTo(phase);
        assertThat(status.updated()).isEqualTo(updated);
        assertThat(status.desired()).isEqualTo(2);
        assertThat(status.message()).contains(message);
        assertThat(status.deadline().isPresent()).isEqualTo(phase.isRunning() && seconds > 0);
    }

    @Test
    void aFirstVersionFailsWithoutARollback() {
        web.unstartable.addAll(List.of("w1", "w2"));
        create("'maxSize': 1");
        web.pass(40);
        assertThat(status(1).phase()).isEqualTo(RolloutPhase.FAILED);
    }

    @Test
    void aStoppedStatefulInstanceBlocksTheRollout() {
        create("'stateful': true");
        web.bench.seed.change(GuestKinds.INSTANCE, web.instances().getFirst().id(), spec -> spec.running(false));
        web.patch("{'image': 'two'}");
        web.pass(2);
        assertThat(status(2).phase()).isEqualTo(RolloutPhase.BLOCKED);
    }

    @Test
    void theDeadlineSurvivesAChangeOfMasterAndOnlyProgressMovesIt() {
        create("'minSize': 2, 'maxSize': 2");
        web.startupSeconds = 30;
        web.pass(30).patch("{'image': 'two'}");
        web.pass(5);
        Instant deadline = status(2).deadline().orElseThrow();

        web.bench.newTerm();
        web.pass(10);
        assertThat(status(2).deadline()).contains(deadline);
        assertThat(RolloutStatus.of(web.bench.resources(), ElasticFixture.WEB, 2, deadline)
                        .phase())
                .isEqualTo(RolloutPhase.STALLED);

        web.pass(25);
        assertThat(status(2).updated()).isEqualTo(1);
        assertThat(status(2).deadline().orElseThrow()).isAfter(deadline);
    }
}
