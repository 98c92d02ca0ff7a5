package dev.covey.master.elastic.settings;

import dev.covey.master.platform.kinds.SettingsPatcher;
import dev.covey.model.FieldChecks;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Settings that hold for one roll-out: until all instances have its version, or another version is set. */
public final class RolloutOverride {

    /** The field of an update that holds them. */
    public static final String FIELD = "rolloutOverride";

    private static final SettingsPatcher<RolloutPolicy> PATCHER = new SettingsPatcher<>(RolloutPolicy.class);

    private RolloutOverride() {}

    /**
     * Returns the settings of the roll-out after an update, unless they are the cluster's.
     *
     * @param next the updated spec, without an override
     * @param fields the update
     */
    public static Optional<RolloutPolicy> after(
            ElasticSpec was, ElasticSpec next, ObjectNode fields, Resources resources) {

        if (fields.hasNonNull(FIELD)) {
            FieldChecks.require(fields.get(FIELD).isObject(), FIELD, "must be an object like rollout.");
            return Optional.of(patched(next.rollout(), fields.get(FIELD), resources));
        }
        return was.savedRollout()
                .filter(_ -> was.version() == next.version())
                .map(_ -> patched(was.rollout(), fields.path("rollout"), resources));
    }

    private static RolloutPolicy patched(RolloutPolicy base, JsonNode patch, Resources resources) {
        if (!(patch instanceof ObjectNode changes)) {
            return base;
        }
        PATCHER.rejectUnknownFields(changes, List.of());
        return PATCHER.patch(changes.has("mode") ? base.withCanary(0) : base, changes, resources);
    }
}
