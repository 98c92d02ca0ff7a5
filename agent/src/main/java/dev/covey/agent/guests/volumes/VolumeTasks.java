package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.model.json.Json;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.VolumeItem;
import dev.covey.wire.v1.VolumeRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Handles the masters' requests about volumes and pools. */
public record VolumeTasks(DesiredState desired, VolumeStore store, VolumeReplicator replicator) {

    /** Returns the tasks by the type of request. */
    public Map<NodeRequest.TaskCase, NodeTask> all() {
        VolumeUploads uploads = new VolumeUploads(store);
        return Map.of(
                NodeRequest.TaskCase.VOLUME,
                (request, reply) -> act(request, uploads, reply),
                NodeRequest.TaskCase.INSPECT_POOL,
                this::inspect);
    }

    private int act(NodeRequest request, VolumeUploads uploads, NodeReplyStream reply) throws IOException {
        VolumeRequest what = request.getVolume();
        List<VolumeItem> volumes = new ArrayList<>(List.of(assigned(what.getVolume())));
        for (String id : what.getFurtherVolumesList()) {
            volumes.add(assigned(id));
        }
        reply.begun();
        switch (what.getActionCase()) {
            case TAKE_SNAPSHOT -> store.snapshot(volumes, what.getTakeSnapshot());
            case DELETE_SNAPSHOT -> deleteSnapshot(volumes, what.getDeleteSnapshot());
            case ROLL_BACK -> store.rollBack(volumes, what.getRollBack());
            case REPLICATE -> replicator.send(volumes.getFirst());
            case VERIFY -> replicator.verify(volumes.getFirst());
            case UPLOAD -> {
                byte[] input = reply.input(_ -> {}).readNBytes(what.getUpload().getLength());
                if (input.length < what.getUpload().getLength()) {
                    throw new IOException("The chunk has not arrived completely.");
                }
                // Until the masters know that the volume exists, it could be created anew.
                if (!volumes.getFirst().getCreate() && store.isReady(volumes.getFirst())) {
                    reply.output(Json.bytes(uploads.apply(volumes.getFirst(), what.getUpload(), input)));
                }
            }
            case ACTION_NOT_SET -> throw new IOException("The worker runs an older version of Covey.");
        }
        return 0;
    }

    private VolumeItem assigned(String id) throws IOException {
        return desired.get(VolumeReconciler.PREFIX + id)
                .map(Item::getVolume)
                .orElseThrow(() -> new IOException("The volume is not on this worker."));
    }

    private void deleteSnapshot(List<VolumeItem> volumes, String id) throws IOException {
        try (VolumeStore.Locks _ = store.lock(volumes)) {
            for (VolumeItem volume : volumes) {
                store.finishPending(volume); // a rollback may still need it
                store.backend(volume).deleteSnapshot(volume.getCopy(), id);
            }
        }
    }

    private int inspect(NodeRequest request, NodeReplyStream reply) throws IOException {
        reply.begun();
        store.backend(request.getInspectPool().getPool())
                .inspect(request.getInspectPool().getCreate());
        return 0;
    }
}
