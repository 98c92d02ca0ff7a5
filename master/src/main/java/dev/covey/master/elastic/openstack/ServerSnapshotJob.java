package dev.covey.master.elastic.openstack;

import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.instances.tasks.StartSnapshot;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Creates a cloud image from an OpenStack server. Resumes after a failover.
 *
 * @param pause sleeps for the given duration
 */
public record ServerSnapshotJob(StackEffectHandler clouds, Consumer<Duration> pause) implements OperationJob {

    private static final String SAVE = "Save its disk in the cloud";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Set<String> COMING = Set.of("queued", "saving", "importing");

    /** Creates a job that unseals cloud credentials with {@code unsealer}. */
    public ServerSnapshotJob(Clock clock, SecretUnsealer unsealer, Consumer<Duration> pause) {
        this(new StackEffectHandler(new StackReconciler(clock), unsealer), pause);
    }

    @Override
    public String type() {
        return StartSnapshot.IN_CLOUD;
    }

    @Override
    public List<String> stages() {
        return List.of(SAVE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        var asked = context.parameters(StartSnapshot.Parameters.class);
        String image = asked.image();
        context.stage(SAVE);
        Resources resources = context.resources();
        Resource<InstanceSpec, InstanceStatus> instance = resources.find(GuestKinds.INSTANCE, asked.instance());
        String cluster = instance.spec().owner().orElseThrow().cluster();
        HeldStack stack = HeldStack.of(resources.view(), cluster).orElseThrow(ServerSnapshotJob::early);
        NovaSnapshotClient snapshots = clouds.snapshots(resources.require(ElasticKinds.CLOUD, stack.cloud()));
        if (snapshots.status(image, context.operation()).isEmpty()) {
            if (snapshots.isTaken(image, context.operation())) {
                throw OpenStackProblems.refused("The cloud has an image '%s' already.".formatted(image));
            }
            String server =
                    snapshots.server(stack.name(), cluster, instance.id()).orElseThrow(ServerSnapshotJob::early);
            context.step();
            snapshots.begin(server, image, context.operation());
        }
        await(context, snapshots, image);
        return "image " + image;
    }

    private void await(JobContext context, NovaSnapshotClient snapshots, String image) throws InterruptedException {
        Optional<String> status = snapshots.status(image, context.operation());
        while (status.filter(COMING::contains).isPresent()) {
            pause.accept(POLL_INTERVAL);
            context.step();
            status = snapshots.status(image, context.operation());
        }
        if (!status.equals(Optional.of("active"))) {
            throw OpenStackProblems.refused(
                    "The cloud failed to create the image '%s'. Check the server there and try again."
                            .formatted(image));
        }
    }

    private static RuntimeException early() {
        return OpenStackProblems.refused("Its server does not exist yet. Try again when it is running.");
    }
}
