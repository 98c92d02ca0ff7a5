package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.elastic.clusters.RollBackElasticCluster;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PulledImage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a version fails, which versions and images are kept, and what a rollback restores. */
final class VersionHistoryTest {
    private final ElasticFixture web =
            new ElasticFixture(2).with(1, 1, "one", new RolloutPolicy(RolloutPolicy.Mode.ROLLING, 1, 1, 0));

    private List<ClusterVersion> versions() {
        return new VersionHistory(web.bench.store.view(), ElasticFixture.WEB).list();
    }

    private String failure() {
        return versions().getFirst().failure().orElseThrow().message();
    }

    private void deploy(String patch) {
        web.patch(patch);
        web.pass(20);
    }

    private void rollBack(Optional<Integer> version) {
        web.run(new RollBackElasticCluster(
                ElasticFixture.WEB, OptionalLong.empty(), "rollback", version, ElasticFixture.SEALS));
        web.pass(20);
    }

    @Test
    void theThirdCrashRollsBackTheImageAndThePortAlsoAfterAChangeOfMaster() {
        web.crashing = true;
        web.pass(5).patch("{'image': 'broken', 'instancePort': 9000}");
        web.bench.settle();
        web.pass(2).bench.newTerm();
        assertThat(versions().getFirst().failure()).isEmpty();
        web.pass(1);
        assertThat(failure()).contains("crashed 3 times", "exit code 3", "keeps image 'one'");
        assertThat(web.wanted().listener().instancePort()).isEqualTo(8080);
    }

    @Test
    void aMomentOfHealthDoesNotShowThatAVersionWorks() {
        assertThat(web.pass(2).state().healthy()).isEqualTo(1);
        web.hanging.add(web.instances().getFirst().id());
        assertThat(web.pass(10).state().proven()).isEmpty();
    }

    @Test
    void aVersionThatNoWorkerCanStartFailsBeforeItsDeadline() {
        web.unstartable.addAll(List.of("w1", "w2"));
        web.pass(45);
        assertThat(failure()).contains("could not be started");
    }

    @Test
    void aFirstVersionFailsAtItsDeadlineAndCanBeTriedAgain() {
        web.startupSeconds = 150;
        web.pass(130);
        assertThat(failure()).contains("start-up deadline", "keeps trying");
        web.startupSeconds = 0;
        deploy("{'rolloutOverride': {'mode': 'rolling'}}");
        assertThat(versions()).extracting(ClusterVersion::healthy).containsExactly(true, false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'image': 'two'}",
                "{'environment': {'A': 'new', 'B': null, 'C': 'added'}}",
                "{'command': ['other']}",
                "{'flavor': 'small'}",
                "{'cpuMillis': 200}",
                "{'userData': '#!/bin/sh'}",
                "{'instancePort': 9000}",
                "{'maxProcesses': 77, 'shutdownSeconds': 3}"
            })
    void aRollbackUndoesEachKindOfChangeWithoutTheReleaseCommand(String change) {
        web.releaseExit = Optional.of(0);
        deploy("{'environment': {'A': 'a', 'B': 'b'}, 'memoryBytes': 100000000, 'releaseCommand': 'migrate'}");
        ElasticSpec before = web.wanted();
        deploy(change);
        rollBack(Optional.empty());
        assertThat(web.wanted().member()).isEqualTo(before.member());
        assertThat(web.wanted().listener()).isEqualTo(before.listener());
        assertThat(web.state().hasProven(before.version() + 2)).isTrue();
        assertThat(web.releases).hasSize(2);
    }

    @Test
    void aRollbackNeedsAKeptVersion() {
        web.pass(5);
        assertThatThrownBy(() -> rollBack(Optional.empty())).hasMessageContaining("No earlier version");
        assertThatThrownBy(() -> rollBack(Optional.of(7))).hasMessageContaining("no version 7");
    }

    @Test
    void failuresDisplaceNoHealthyVersionAndImagesGoWithTheirLastVersion() {
        web.pass(5);
        for (int number = 2; number <= 8; number++) {
            var pulled = new PulledImage("shop:latest", "shop:latest", "", true, List.of());
            web.bench.seed.create(
                    "v" + number,
                    new ImageSpec(
                            "a".repeat(64), 1, ImageSpec.Layout.LAYERS, true, Optional.empty(), Optional.of(pulled)));
            deploy("{'image': 'v%d'}".formatted(number));
        }
        web.crashing = true;
        IntStream.range(0, 6).forEach(_ -> deploy("{'image': 'broken'}"));
        assertThat(versions()).extracting(ClusterVersion::number).containsExactly(14, 13, 12, 8, 7, 6, 5, 4);
        assertThat(web.bench.resources().list(GuestKinds.IMAGE))
                .extracting(Resource::name)
                .containsExactlyInAnyOrder("one", "two", "broken", "v4", "v5", "v6", "v7", "v8");
    }
}
