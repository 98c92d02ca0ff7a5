package dev.covey.master.guests.images;

import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec.Placement;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Pull;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Pulls an image from a registry through one worker, so that all workers run the same copy. */
public record ImagePullJob(ImageReceiver receiver, SecretUnsealer unsealer) implements OperationJob {

    private static final String PULL = "Pull it from the registry";

    @Override
    public String type() {
        return StartPull.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(PULL, ImageReceiver.STAGE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        var asked = context.parameters(StartPull.Parameters.class);
        String name = asked.image();
        context.stage(PULL);
        asked.registry()
                .flatMap(OutboundPolicy.of(asked.role(), context.resources())::objection)
                .ifPresent(why -> {
                    throw new ProblemException(
                            new Problem.Failed("image_pull", "Cannot pull from that registry: " + why + "."));
                });
        String worker = receiver.steps().once(context, "worker", () -> worker(context.resources(), asked.node()));
        Pull.Builder pull = Pull.newBuilder().setReference(asked.reference());
        if (!asked.login().isEmpty()) {
            var login = context.resources().require(GuestKinds.SECRET, asked.login());
            pull.setUser(login.spec().user())
                    .setPassword(
                            unsealer.open(login.key().specRow(), login.spec().value()));
        }
        receiver.fetch(
                context,
                worker,
                NodeRequest.newBuilder().setPull(pull),
                name,
                ImageSpec.Layout.ARCHIVE,
                Optional.empty());
        return "image " + name;
    }

    private static String worker(Resources resources, String requestedNode) {
        Scheduler scheduler = new WorkerInventory(resources, _ -> false).scheduler();
        ResourceRequirements requirements = new ResourceRequirements(
                0, 0, 0, Set.of(), false, false, new Placement(requestedNode, "", "", ""), Set.of());
        return scheduler
                .place(requirements)
                .orElseThrow(() -> new ProblemException(new Problem.Failed("no_worker", scheduler.why(requirements))))
                .id();
    }
}
