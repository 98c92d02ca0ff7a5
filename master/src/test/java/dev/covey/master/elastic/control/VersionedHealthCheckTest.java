package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.clusters.RollBackElasticCluster;
import dev.covey.model.elastic.RolloutPolicy;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each instance is checked as its own version demands. */
final class VersionedHealthCheckTest {

    private static final int SIZE = 3;

    private final ElasticFixture web =
            new ElasticFixture(2).with(SIZE, SIZE, "one", new RolloutPolicy(RolloutPolicy.Mode.ROLLING, 1, 0, 0));

    @BeforeEach
    void serve() {

        web.pass(10).patch("{'healthPath': '/only/one'}");
        web.pass(30);
    }

    private void passInFullService(int seconds) {
        web.pass(seconds, () -> assertThat(web.state().healthy()).isGreaterThanOrEqualTo(SIZE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /only/two | {}               | 3 | /only/two
            /only/two | {'canary': 1}    | 1 | /only/two
            /only/two | {'mode': 'lazy'} | 0 | /only/two
            /missing  | {}               | 0 | /only/one
            /missing  | {'canary': 1}    | 0 | /only/one
            /missing  | {'mode': 'lazy'} | 0 | /missing
            """)
    void aNewVersionsCheckTakesNoOldInstanceOutOfService(String path, String rollout, int updated, String finalPath) {
        web.patch("{'image': 'two', 'healthPath': '%s', 'rollout': %s}".formatted(path, rollout));
        passInFullService(5);
        web.bench.newTerm();
        passInFullService(200);

        assertThat(web.running("two")).isEqualTo(updated);
        assertThat(web.wanted().listener().healthPath()).isEqualTo(finalPath);
    }

    @Test
    void aRollbackRestoresTheCheck() {
        web.patch("{'image': 'two', 'healthPath': '/only/two'}");
        passInFullService(100);

        web.run(new RollBackElasticCluster(
                ElasticFixture.WEB, OptionalLong.empty(), "operation1", Optional.empty(), ElasticFixture.SEALS));
        passInFullService(100);

        assertThat(web.running("one")).isEqualTo(SIZE);
        assertThat(web.wanted().listener().healthPath()).isEqualTo("/only/one");
    }

    @Test
    void aVersionKeepsItsCheckForAsLongAsItHasAnInstance() {
        web.patch("{'image': 'two', 'healthPath': '/only/two', 'rollout': {'canary': 1}}");
        passInFullService(60);

        for (int i = 0; i < 5; i++) {
            web.patch(
                    "{'image': 'one', 'healthPath': '/only/one', 'environment': {'A': '%d'}, 'rollout': {'mode': 'lazy'}}"
                            .formatted(i));
            passInFullService(5);
        }

        assertThat(web.running("two")).isEqualTo(1);
    }
}
