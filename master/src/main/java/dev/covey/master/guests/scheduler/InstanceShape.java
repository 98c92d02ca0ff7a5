package dev.covey.master.guests.scheduler;

import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;

/** Resolves the size and the type of an instance from its flavor, its image and its options. */
public final class InstanceShape {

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
}
