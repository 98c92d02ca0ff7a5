package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.elastic.clusters.StartRun;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.instances.DeleteInstance;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters without a port: background workers, and jobs. */
final class BackgroundWorkTest {
    private final ElasticFixture cluster = new ElasticFixture(2);

    @Test
    void aWorkerIsRolledOutAndBackWithoutALoadBalancer() {
        cluster.create("web", "{'minSize': 2, 'rollout': {'mode': 'rolling'}}")
                .pass(10)
                .patch("{'image': 'two'}");
        assertThat(cluster.pass(60).running("two")).isEqualTo(2);
        cluster.patch("{'image': 'broken'}");
        cluster.pass(150, () -> assertThat(cluster.state().healthy()).isEqualTo(2));

        assertThat(cluster.instances())
                .hasSize(2)
                .allMatch(each -> each.spec().ports().isEmpty());
        assertThat(cluster.state().refused()).isEqualTo(3);
        assertThat(cluster.bench.resources().list(ElasticKinds.LOAD_BALANCER)).isEmpty();
    }

    @Test
    void aPortCanBeAddedAndRemoved() {
        cluster.create("web", "{'rollout': {'mode': 'rolling'}}").pass(10).patch("{'port': 80}");
        assertThat(cluster.pass(40).state().hasProven(2)).isTrue();
        assertThat(cluster.bench.resources().list(ElasticKinds.LOAD_BALANCER)).isNotEmpty();
        cluster.patch("{'port': 0}");
        assertThat(cluster.pass(100).state().hasProven(3)).isTrue();
        assertThat(cluster.bench.resources().list(ElasticKinds.LOAD_BALANCER)).isEmpty();
    }

    @Test
    void aFailedVersionMovesItsPortBack() {
        cluster.create("web", "{'port': 7002, 'rollout': {'mode': 'rolling'}}").pass(10);
        cluster.patch("{'image': 'broken', 'port': 7001}");
        cluster.pass(150);

        assertThat(cluster.state().refused()).isEqualTo(2);
        assertThat(cluster.wanted().listener().port()).isEqualTo(7002);
    }

    @Test
    void theHistoryOfAJobSaysWhatHasChanged() {
        cluster.create("web", "{'job': true}").pass(2).patch("{'image': 'two'}");

        assertThat(new VersionHistory(cluster.pass(2).bench.resources().view(), "web").find(2))
                .hasValueSatisfying(version -> assertThat(version.changes()).containsExactly("image"));
    }

    @Test
    void aJobNeverOverlapsItselfAndRaisesAnAlarmWhenItFails() {
        cluster.create("web", "{'cron': '* * * * *'}").pass(150);
        assertThat(cluster.placement()).containsOnlyKeys("web-run-1");

        cluster.releaseExit = Optional.of(7);
        assertThat(cluster.pass(2).state().status().why()).contains("exit code 7", "covey instance logs web-run-1");
        assertThat(runs().getLast().exitCode()).contains(7);
        assertThat(cluster.bench.resources().list(CoreKinds.EVENT))
                .extracting(each -> each.spec().reason())
                .contains("job_skipped");
        assertThat(CurrentFindings.types(cluster.bench, "job_")).containsExactly("job_failed");

        cluster.releaseExit = Optional.of(0);
        assertThat(cluster.pass(60).state().status().state()).isEqualTo(ClusterStatus.State.ACTIVE);
        assertThat(runs()).hasSize(2);
    }

    @Test
    void runsAreBoundedInTimeAndNumberAndGoWithTheirCluster() {
        cluster.create("web", "{'job': true, 'runTimeoutSeconds': 5}");
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, 10).forEach(_ -> cluster.run(new StartRun("web", List.of())));
            assertThatThrownBy(() -> cluster.run(new StartRun("web", List.of())))
                    .hasMessageContaining("10 commands");
            cluster.pass(12);
        }
        assertThat(runs()).hasSize(20).allMatch(run -> run.message().contains("within 5 s"));
        cluster.run(new DeleteElasticCluster("web", OptionalLong.empty()));
        cluster.pass(2);
        assertThat(runs()).isEmpty();
    }

    /** In both cases the controller changes nothing but the history. */
    @Test
    void aCancelledRunAndAVersionThatCannotStartAreRecorded() {
        cluster.unstartable.addAll(List.of("w1", "w2"));
        cluster.create("web", "{}").pass(70).run(new StartRun("web", List.of("true")));
        cluster.pass(1).run(new DeleteInstance("web-run-1"));
        cluster.pass(1);

        assertThat(runs().getFirst().message()).contains("cancelled");
        assertThat(new VersionHistory(cluster.bench.store.view(), "web").find(1).flatMap(ClusterVersion::failure))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'cron': 'nightly'}              | cron
            {'cron': '0 0 30 2 *'}           | cron
            {'job': true, 'port': 80}        | job
            {'job': true, 'minSize': 2}      | maxSize
            {'instancePort': 80}             | port
            {'scaleBy': 'requests:10'}       | scaleBy
            {'aliases': ['a b']}             | aliases
            {'ulimits': ['rtprio=99']}       | ulimits
            {'workingDirectory': '/proc/1'}  | workingDirectory
            """)
    void settingsThatCannotWorkAreRefused(String settings, String field) {
        assertThatThrownBy(() -> cluster.create("web", settings)).hasMessageContaining(field);
    }

    private List<JobRun> runs() {
        return JobRun.list(cluster.bench.store.view(), "web");
    }
}
