package dev.covey.master.guests.instances.tasks;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.instances.MemberRequests;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Snapshot;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Creates an image from an instance's disk on a worker. */
public record SnapshotJob(ImageReceiver receiver, Consumer<Duration> pause) implements OperationJob {

    private static final String SAVE = "Save its disk on its worker";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long the cluster's controller may take to act, on top of the drain itself. */
    private static final Duration DRAIN_MARGIN = Duration.ofMinutes(1);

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
        Resource<InstanceSpec, InstanceStatus> instance =
                context.resources().find(GuestKinds.INSTANCE, asked.instance());
        awaitDrain(context, instance);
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
        receiver.fetch(
                context,
                node,
                request,
                name,
                machine ? ImageSpec.Layout.QCOW2 : ImageSpec.Layout.ARCHIVE,
                Optional.of(instance.name()));
        if (machine) {
            context.log("SSH keys, user data and the machine id are removed from ext2, ext3 and ext4 partitions."
                    + " Others, such as XFS, Btrfs and LVM, are copied as they are.");
        }
        return "image " + name;
    }

    /** A snapshot pauses the instance. An elastic cluster keeps it out of service while this operation runs. */
    private void awaitDrain(JobContext context, Resource<InstanceSpec, InstanceStatus> instance)
            throws InterruptedException {
        Optional<ElasticSpec> cluster = MemberRequests.cluster(context.resources(), instance.spec())
                .filter(each -> each.shape() instanceof WorkloadShape.Application);
        if (cluster.isEmpty()) {
            return;
        }
        String id = instance.spec().owner().orElseThrow().cluster();
        Duration bound = DRAIN_MARGIN.plus(cluster.get().listener().drainTimeout());
        for (long left = bound.dividedBy(POLL_INTERVAL); left > 0; left--) {
            context.step();
            if (ElasticState.of(context.resources().view(), id)
                    .filter(state -> state.seen().containsKey(instance.id()))
                    .filter(state -> !state.drains().ready().contains(instance.id()))
                    .isEmpty()) {
                return;
            }
            pause.accept(POLL_INTERVAL);
        }
    }
}
