package dev.covey.master.guests.images;

import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.Scheduler;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec.Placement;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Pull;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Pulls an image from a registry through one worker, so that all workers run the same copy. */
public record ImagePullJob(ImageReceiver receiver, SecretUnsealer unsealer) implements OperationJob {

    private static final String PULL = "Pull the image from the registry";

    /** Bounds the request. A layer that is not listed is sent again, but still stored once. */
    private static final int MAX_KNOWN = 2_000;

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
        ImagePull asked = context.parameters(StartPull.Parameters.class).pull();
        var _ = pull(context, asked);
        return "image " + asked.name();
    }

    /**
     * Goes through this job's {@link #stages}, and returns the id of the image that the reference now stands for. What
     * a failed pull leaves behind is pruned. Blocks.
     */
    public String pull(JobContext context, ImagePull asked) throws InterruptedException, IOException {
        context.stage(PULL);
        new ImageReference(asked.reference())
                .registry()
                .map(host -> host.replaceFirst(":[0-9]+$", ""))
                .flatMap(OutboundPolicy.of(asked.role(), context.resources())::objection)
                .ifPresent(why -> {
                    throw failed("Cannot pull from that registry: " + why + ".");
                });
        String node = receiver.steps().once(context, "worker", () -> worker(context.resources(), asked));
        var request = NodeRequest.newBuilder().setPull(request(context.resources(), asked));
        try (JobRequest worker = receiver.broker().start(context, "image", node, request)) {
            Content content = worker.next().getContent();
            context.stage(ImageReceiver.STAGE);
            var image = register(context, asked, content);
            long received = 0;
            // A resumed job may have them all, and the worker may have dropped them.
            boolean lacksFiles = !hasAllFiles(image.spec());
            for (Content file : Stream.concat(Stream.of(content), content.getLayersList().stream())
                    .filter(each -> lacksFiles && !each.getOmitted())
                    .toList()) {
                receiver.receive(worker, new ImageBlob(file.getDigest(), file.getLength()));
                received += file.getLength();
            }
            worker.awaitEnd();
            if (!hasAllFiles(image.spec())) {
                throw failed("The active master lacks a layer of the image. Pull it again.");
            }
            context.step();
            receiver.steps()
                    .run(
                            context,
                            "tag",
                            new TagImage(
                                    image.id(),
                                    asked,
                                    ImageConfiguration.read(receiver.images()
                                            .find(image.spec().digest())
                                            .orElseThrow())));
            context.log("%s is image %.12s; %d KiB of it were new."
                    .formatted(asked.reference(), content.getDigest(), Math.ceilDiv(received, 1024)));
            return image.id();
        }
    }

    private Pull.Builder request(Resources resources, ImagePull asked) {
        Pull.Builder pull = Pull.newBuilder().setReference(asked.reference());
        if (!asked.login().isEmpty()) {
            var login = resources.require(GuestKinds.SECRET, asked.login());
            pull.setUser(login.spec().user())
                    .setPassword(
                            unsealer.open(login.key().specRow(), login.spec().value()));
        }
        intactImages(resources)
                .sorted(Comparator.comparing(image -> !asked.isRelatedTo(image)))
                .flatMap(image -> image.blobs().stream())
                .map(ImageBlob::digest)
                .distinct()
                .limit(MAX_KNOWN)
                .forEach(pull::addKnown);
        return pull;
    }

    private Stream<ImageSpec> intactImages(Resources resources) {
        return resources.list(GuestKinds.IMAGE).stream()
                .map(Resource::spec)
                .filter(image -> image.pulled().isPresent() && hasAllFiles(image));
    }

    private boolean hasAllFiles(ImageSpec image) {
        return image.blobs().stream()
                .allMatch(blob -> receiver.images()
                        .find(blob.digest())
                        .filter(file -> file.toFile().length() == blob.bytes())
                        .isPresent());
    }

    /** Creates the image unless it exists. Masters keep only the files that an image lists. */
    private Resource<ImageSpec, NoStatus> register(JobContext context, ImagePull asked, Content content)
            throws InterruptedException {
        ImageSpec image = describe(context.resources(), asked, content);
        String digest = image.digest();
        var create = new KindCommand(
                GuestKinds.IMAGE,
                "create",
                planning -> asked.version(planning.resources(), digest)
                        .map(found -> CommandPlan.of(planning.newTransaction(), found.key(), ""))
                        .orElseGet(() -> new CreateImage(asked.versionName(digest), image).plan(planning)));
        receiver.steps().run(context, "image %.12s".formatted(digest), create);
        return asked.version(context.resources(), digest)
                .orElseThrow(() -> failed("The image was deleted. Pull it again."));
    }

    /** A worker does not list the layers of an image that the master knows. */
    private ImageSpec describe(Resources resources, ImagePull asked, Content content) {
        List<ImageBlob> layers = content.getLayersList().stream()
                .map(layer -> new ImageBlob(layer.getDigest(), layer.getLength()))
                .toList();
        long bytes = content.getLength();
        if (content.getOmitted()) {
            ImageSpec known = intactImages(resources)
                    .filter(image -> image.digest().equals(content.getDigest()))
                    .findFirst()
                    .orElseThrow(() -> failed("The active master lacks the image. Pull it again."));
            layers = known.layers();
            bytes = known.bytes();
        }
        return new ImageSpec(
                content.getDigest(),
                bytes,
                ImageSpec.Layout.LAYERS,
                false,
                Optional.empty(),
                Optional.of(asked.result(layers)));
    }

    /** Prefers a worker that runs an earlier version, because its engine need not download the shared layers. */
    private static String worker(Resources resources, ImagePull asked) {
        Scheduler scheduler = new WorkerInventory(resources, _ -> false).scheduler();
        Stream<String> experienced = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> asked.node().isEmpty()
                        && resources
                                .get(GuestKinds.IMAGE, instance.spec().image())
                                .filter(image -> asked.isRelatedTo(image.spec()))
                                .isPresent())
                .flatMap(instance -> instance.status().stream())
                .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                .map(InstanceStatus::node)
                .distinct()
                .sorted();
        return Stream.concat(experienced, Stream.of(asked.node()))
                .flatMap(node -> scheduler.place(engineOn(node)).stream())
                .findFirst()
                .orElseThrow(() ->
                        new ProblemException(new Problem.Failed("no_worker", scheduler.why(engineOn(asked.node())))))
                .id();
    }

    private static ResourceRequirements engineOn(String node) {
        return new ResourceRequirements(0, 0, 0, Set.of(), false, false, new Placement(node, "", "", ""), Set.of());
    }

    private static ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed("image_pull", why));
    }
}
