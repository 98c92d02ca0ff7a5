package dev.covey.master.guests.scheduler;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;

/** Resolves the size and the type of an instance from its flavor, its image and its options. */
public final class InstanceShape {

    /** The size of an elastic cluster's virtual machines if none is given. */
    public static final FlavorSpec SMALL = new FlavorSpec(1000, 512L << 20, 0);

    private static final long MIN_MACHINE_MEMORY = 64L << 20;

    private InstanceShape() {}

    /** Returns the instance's own size, or else that of its flavor. */
    public static FlavorSpec size(Resources resources, WorkerInstanceSpec instance) {
        return instance.options()
                .size()
                .orElseGet(() ->
                        resources.require(GuestKinds.FLAVOR, instance.flavor()).spec());
    }

    /** Returns whether it is a virtual machine. Members of elastic clusters are by their image. */
    public static boolean isMachine(Resources resources, WorkerInstanceSpec instance) {
        return instance.options().machine().isPresent()
                || resources
                        .get(GuestKinds.IMAGE, instance.image())
                        .filter(image -> image.spec().layout().isMachine())
                        .isPresent();
    }

    /** Returns the size of a container for which none is given. Release 0.2.0 cannot read one without limits. */
    public static FlavorSpec usualContainerSize(Resources resources) {
        return FeatureLevel.isKnownToReach(resources.view(), 3) ? FlavorSpec.UNLIMITED : SMALL;
    }

    /** Refuses a size that a virtual machine cannot have. */
    public static void checkForMachine(FlavorSpec size) {
        FieldChecks.require(
                size.memoryBytes() >= MIN_MACHINE_MEMORY,
                "memoryBytes",
                "must be at least 64 MiB for a virtual machine.");
        FieldChecks.require(size.cpuMillis() > 0, "cpuMillis", "cannot be 0 for a virtual machine.");
        FieldChecks.require(
                size.memoryReservationBytes() == 0, "memoryReservationBytes", "cannot be set for a virtual machine.");
    }
}
