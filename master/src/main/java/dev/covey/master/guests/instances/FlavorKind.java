package dev.covey.master.guests.instances;

import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;

/** Flavors, the sizes of instances. */
public final class FlavorKind {

    /** Caps the reported capacity, which is computed one instance at a time. */
    private static final int MAX_ROOM = 1000;

    private FlavorKind() {}

    /** Returns the declaration. */
    public static ResourceKind<FlavorSpec, NoStatus> declare() {
        return ResourceKind.of(
                        GuestKinds.FLAVOR,
                        FlavorView.class,
                        (resource, spec, _) -> new FlavorView(ResourceHeader.of(resource), spec))
                .writtenBy(AccessLevel.OPERATOR)
                .settings(ResourceSettings.of(FlavorSpec.class))
                .delete("Deletes a flavor that no instance uses.")
                .columns(
                        "Manages flavors (instance sizes).",
                        Column.of("CPUs", "cpuMillis", ValueFormat.CORES),
                        Column.of("Memory", "memoryBytes", ValueFormat.CAPACITY),
                        Column.of("Disk", "diskBytes", ValueFormat.CAPACITY).orElse("none"));
    }

    /** Returns the endpoint that says how many more instances of a flavor fit. */
    public static ApiEndpoint room(CommandExecutor executor) {
        return ApiEndpoint.reads(
                ApiEndpoint.SELF + "/flavors/{flavor}/room",
                AccessLevel.VIEWER,
                EndpointDoc.reads(
                        "flavors",
                        "Returns how many more instances of a flavor fit on the workers, up to 1000.",
                        RoomView.class),
                call -> {
                    Resources resources = executor.reading(call).resources();
                    FlavorSpec flavor = resources
                            .find(GuestKinds.FLAVOR, call.variable("flavor"))
                            .spec();
                    return ApiResponse.json(new RoomView(new WorkerInventory(resources, _ -> false)
                            .scheduler()
                            .countFitting(ResourceRequirements.of(flavor), MAX_ROOM)));
                });
    }

    /** A flavor as the API returns it. */
    public record FlavorView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields FlavorSpec spec) {}

    /**
     * How many more instances fit.
     *
     * @param instances How many more the workers could take now; at most 1000.
     */
    record RoomView(int instances) {}
}
