package dev.covey.master.guests.placement;

import dev.covey.master.cluster.membership.NodeHealthRule;
import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthFinding.Expectation;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be wrong with a volume. */
public final class VolumeHealthRule {
    private static final ConditionType BLOCKED = ConditionType.of("volume_blocked", Impact.FAULT);
    private static final ConditionType FAILED = ConditionType.lasting("volume_failed", Impact.FAULT);
    private static final ConditionType FULL = ConditionType.of("volume_full", Impact.FAULT);
    private static final ConditionType NEARLY_FULL = ConditionType.of("volume_nearly_full", Impact.WARNING);
    private static final ConditionType DEGRADED = ConditionType.of("volume_degraded", Impact.FAULT);

    /** It can be used, but its worker reports an error, such as a replication that has failed. */
    private static final ConditionType ERROR = ConditionType.lasting("volume_error", Impact.WARNING);

    /** The rule for volumes. */
    public static final HealthRule RULE = HealthRule.forEach(GuestKinds.VOLUME, VolumeHealthRule::inspect);

    private VolumeHealthRule() {}

    /** Returns the rows of the conditions of the volume with this id that explain a failure of its instance. */
    public static Stream<String> explanations(String volume) {
        return Stream.of(BLOCKED, FAILED, FULL).map(type -> type.row(new Key(GuestKinds.VOLUME, volume)));
    }

    private static Stream<HealthFinding> inspect(Resource<VolumeSpec, VolumeStatus> resource, HealthContext context) {
        return resource
                .status()
                .filter(status -> !status.why().isEmpty() && !resource.spec().inTrash())
                .stream()
                .flatMap(status -> {
                    PlacedVolume volume = PlacedVolume.of(context.resources(), resource);
                    return Stream.concat(ofSpace(volume, context).stream(), ofState(volume, status, context).stream());
                });
    }

    private static Optional<HealthFinding> ofSpace(PlacedVolume volume, HealthContext context) {
        return volume.space()
                .filter(space -> space.level() != VolumeSpace.FillLevel.HAS_ROOM)
                .map(space -> (space.isFull()
                                ? about(FULL, volume, "is full.")
                                : about(NEARLY_FULL, volume, "is nearly full."))
                        .because("It can hold %d MiB.".formatted(space.maxBytes() >> 20))
                        .withRemedy(new VolumeFullness(context.resources(), volume).remedy())
                        .explainedBy(
                                NodeHealthRule.explanations(volume.location().node())));
    }

    private static Optional<HealthFinding> ofState(PlacedVolume volume, VolumeStatus status, HealthContext context) {
        Stream<String> nodes = Stream.concat(Stream.of(volume.location().node()), volume.replicaNode().stream())
                .flatMap(NodeHealthRule::explanations);
        Optional<HealthFinding> finding = switch (status.state()) {
            // It needs a decision, so it has an alarm of its own.
            case BLOCKED -> Optional.of(about(BLOCKED, volume, "is blocked."));
            case FAILED -> Optional.of(about(FAILED, volume, "has failed.").explainedBy(nodes));
            // The first copy of a large volume takes long without any fault.
            case DEGRADED ->
                Optional.of(about(DEGRADED, volume, "is degraded.")
                        .withExpectation(
                                status.why().equals(ReplicaHealth.INCOMPLETE) ? Expectation.INTENDED : Expectation.NONE)
                        .explainedBy(nodes));
            case READY ->
                volume.report(context.resources().view())
                        .filter(report -> report.why().equals(status.why()))
                        .map(_ -> about(ERROR, volume, "has an error.").explainedBy(nodes));
            case PENDING, UNREACHABLE, DELETING -> Optional.empty();
        };
        return finding.filter(_ -> !status.lacksOnlySpace()).map(found -> found.because(status.why()));
    }

    private static HealthFinding about(ConditionType type, PlacedVolume volume, String what) {
        return type.on(volume.resource(), "Volume '%s' %s".formatted(volume.name(), what));
    }
}
