package dev.covey.master.guests.volumes;

import dev.covey.master.platform.command.Command;
import java.util.Optional;

/** The commands with which {@link VolumeEndpoints} start operations, for tests without an API. */
public final class VolumeActionRequests {
    private VolumeActionRequests() {}

    /** Starts an operation with this id on a volume's snapshot. */
    public static Command start(String operation, VolumeAction action, String volume, String snapshot) {
        return new StartVolumeAction(
                operation, action, new VolumeAction.Parameters(volume, snapshot, Optional.empty()));
    }
}
