package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/**
 * Converts between the settings that users see and the stored specification of a kind. A method refuses a write by
 * throwing {@link ProblemException}. A write may be planned several times, so methods change nothing but its
 * transaction.
 *
 * @param <S> the stored specification
 * @param <V> the record of {@link Setting}s
 */
public interface SettingsMapping<S extends ResourceSpec, V extends Record> {
    /** Returns the present settings of a resource. Those that are write-only are empty. */
    V read(S spec, Resources resources);

    /** Returns the specification of a new resource. A kind that only {@link ResourceKind#updates} needs none. */
    default S create(V settings, SettingsWrite write) {
        throw new UnsupportedOperationException("settings do not create this kind");
    }

    /** Returns the specification after an update. It is also called if no setting has changed. */
    S update(S old, V before, V after, SettingsWrite write);

    /** Returns the plan of an update, whose transaction now holds the new specification. It may add to both. */
    default CommandPlan updated(S old, S next, CommandPlan plan, SettingsWrite write) {
        return plan;
    }

    /** Returns what the audit log says about a written specification, such as {@code version 3}. */
    default List<String> auditFacts(S spec, Resources resources) {
        return List.of();
    }
}
