package dev.covey.master.guests.instances.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.Copyable;
import dev.covey.model.ReportedState;
import dev.covey.model.StoredAt;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * What a worker last reported of an instance, in the row {@code o/instance/ID}.
 *
 * @param why the reason in one sentence, if the instance does not run
 * @param migration the number of the latest migration that the worker knew of
 * @param exit the instance's last exit since the worker's agent started
 * @param healthy whether a member passes its health command, or runs if it has neither that nor a port
 * @param version the version of its stateful cluster that it was last seen running
 * @param declaredPaths the {@code VOLUME}s of its image that are on its own disk
 * @param imageVolumes all {@code VOLUME}s of its image
 * @param declaredBytes the size of the data at {@code declaredPaths}; absent while its worker cannot move that data
 */
@Copyable
@StoredAt(ObservedInstance.PREFIX)
public record ObservedInstance(
        String node,
        ReportedState state,
        String why,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<InstanceStatus.Applied> applied,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> migration,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<InstanceExit> exit,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> healthy,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> version,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> declaredPaths,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> imageVolumes,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> declaredBytes)
        implements ObservedInstanceBuilder.With {
    /** Creates the report of an instance that is no member of an elastic cluster. */
    public ObservedInstance(
            String node,
            ReportedState state,
            String why,
            Optional<InstanceStatus.Applied> applied,
            Optional<Long> migration,
            Optional<InstanceExit> exit) {
        this(
                node,
                state,
                why,
                applied,
                migration,
                exit,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Creates a report of the state alone. */
    public ObservedInstance(String node, ReportedState state, String why) {
        this(node, state, why, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/instance/";

    /** Whether it failed without ever running on this worker, so that it has no data there. */
    public boolean neverStarted() {
        return state == ReportedState.UNSTARTABLE;
    }

    /**
     * Returns the {@code VOLUME}s whose data is not in volumes yet. A container that has never run has no such data.
     */
    public List<String> unmovedPaths() {
        return declaredBytes.equals(Optional.of(0L)) ? List.of() : declaredPaths;
    }

    /** The key of an instance's row. */
    public static String row(String instance) {
        return PREFIX + instance;
    }

    /** The last report of an instance. */
    public static Optional<ObservedInstance> of(StoreView view, String instance) {
        return view.get(row(instance)).map(ObservedInstance::read);
    }

    private static ObservedInstance read(StoreRow row) {
        return row.decode(ObservedInstance.class);
    }

    /** The change that writes it. */
    public RowMutation put(String instance) {
        return new RowMutation.Put(row(instance), this);
    }
}
