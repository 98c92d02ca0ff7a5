package dev.covey.master.wiring;

import dev.covey.master.cluster.status.LeaderHealth;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.clustertime.ClockJump;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What the rules of health find wrong in a fixture now. {@code HealthAlarmsTest} covers what is announced about it. */
public final class CurrentFindings {
    private static final LeaderHealth ALONE = new LeaderHealth() {
        @Override
        public QuorumView quorum() {
            var member = new QuorumMember(
                    PeerSpec.of("m1", new HostPort("h", 1)),
                    VotingRole.VOTER,
                    false,
                    OptionalLong.empty(),
                    Optional.empty(),
                    MemberHealth.REACHABLE);
            return new QuorumView("m1", Optional.of("m1"), 1, 1, 1, List.of(member), false);
        }

        @Override
        public List<NodeMetrics> metrics() {
            return List.of();
        }

        @Override
        public Optional<ClockJump> jump() {
            return Optional.empty();
        }
    };

    private CurrentFindings() {}

    /** Returns each finding that nothing planned accounts for, as {@code TYPE: TEXT}, if its type has a prefix. */
    public static List<String> of(EngineFixture fixture, String prefix) {
        var context = new HealthContext(fixture.resources(), new ClusterMetrics(), fixture.time.now());
        return AllProducts.DEFAULT.healthRules(ALONE).stream()
                .flatMap(rule -> rule.findings().apply(context))
                .filter(found -> found.expectation() == HealthFinding.Expectation.NONE
                        && found.type().code().startsWith(prefix))
                .map(found -> "%s: %s %s %s"
                        .formatted(found.type().code(), found.message(), found.cause(), found.remedy())
                        .strip())
                .toList();
    }

    /** Returns only the types. */
    public static List<String> types(EngineFixture fixture, String prefix) {
        return of(fixture, prefix).stream()
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
    }
}
