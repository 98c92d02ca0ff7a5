package dev.covey.master.guests.instances;

import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.ImageSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Snapshot;
import java.io.IOException;
import java.util.List;

/** Creates an image from an instance's disk on a worker. */
public record SnapshotJob(ImageReceiver receiver) implements OperationJob {

    private static final String SAVE = "Save its disk on its worker";

    @Override
    public String type() {
        return StartSnapshot.ON_WORKER;
    }

    @Override
    public List<String> stages() {
        return List.of(SAVE, ImageReceiver.STAGE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        var asked = context.parameters(StartSnapshot.Parameters.class);
        String name = asked.image();
        context.stage(SAVE);
        Resource<InstanceSpec, InstanceStatus> instance = context.resources().find(Type.INSTANCE, asked.instance());
        String node = receiver.steps()
                .once(
                        context,
                        "worker",
                        () -> instance.status().map(InstanceStatus::node).orElse(""));
        NodeRequest.Builder request =
                NodeRequest.newBuilder().setInstance(instance.id()).setSnapshot(Snapshot.getDefaultInstance());
        boolean machine = instance.spec()
                .onWorker()
                .filter(spec -> InstanceShape.isMachine(context.resources(), spec))
                .isPresent();
        receiver.fetch(context, node, request, name, machine ? ImageSpec.Layout.QCOW2 : ImageSpec.Layout.ARCHIVE);
        return "image " + name;
    }
}
