package dev.covey.agent.guests.volumes;

import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.List;

/** Has every volume open, on a worker that cannot see its writes. */
abstract class UntrackedGuest implements VolumeUser {
    @Override
    public boolean hasOpen(VolumeItem volume) {
        return true;
    }

    @Override
    public void logWrites(VolumeItem volume) {}

    @Override
    public void pauseWrites(List<VolumeItem> volumes, WritePause.Round round) throws IOException {
        round.copy();
    }
}
