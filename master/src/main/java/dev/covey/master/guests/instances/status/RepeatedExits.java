package dev.covey.master.guests.instances.status;

import dev.covey.master.platform.health.StoredCondition;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;

/**
 * Keeps an instance that crashes in a loop from filling the event log. It reads the log itself, so a new active master
 * continues where the last one stopped.
 */
final class RepeatedExits {

    /** A crash loop that lasts is reported again after this time. */
    private static final Duration INTERVAL = Duration.ofMinutes(15);

    /** How many of the newest events are read. */
    private static final int MOST = 200;

    private RepeatedExits() {}

    /** Returns whether a condition of the instance or of its service, or a recent warning, reports the failure. */
    static boolean isKnown(
            EventSpec exit, Resource<InstanceSpec, InstanceStatus> instance, Resources resources, Instant now) {
        Key subject = instance.spec()
                .owner()
                .map(owner -> new Key(CoreKinds.CLUSTER, owner.cluster()))
                .orElse(instance.key());
        return StoredCondition.of(resources, subject).stream().anyMatch(condition -> !condition.planned())
                || isRepeat(exit, resources, now);
    }

    /** A notice, such as a clean exit, must not stay the last word about an instance. */
    private static boolean isRepeat(EventSpec exit, Resources resources, Instant now) {
        return resources.view().ids(CoreKinds.EVENT).reversed().stream()
                .limit(MOST)
                .flatMap(id -> resources.get(CoreKinds.EVENT, id).stream())
                .takeWhile(old ->
                        Duration.between(old.meta().createdAt(), now).abs().compareTo(INTERVAL) < 0)
                .map(Resource::spec)
                .filter(old -> old.subject().equals(exit.subject()))
                .takeWhile(old -> old.severity() != Severity.NOTICE)
                .anyMatch(exit::equals);
    }
}
