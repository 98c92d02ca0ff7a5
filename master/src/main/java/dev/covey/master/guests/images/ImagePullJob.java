package dev.covey.master.guests.images;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.scheduler.CandidateNode;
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
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec.Placement;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.Pull;
import java.io.Closeable;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pulls an image from a registry once, so that all workers run the same copy. The active master does it itself if it
 * can. Otherwise a worker's engine does, and that worker is either trusted or its result is verified (decision 117).
 */
public record ImagePullJob(ImageReceiver receiver, SecretUnsealer unsealer, ManifestCache manifests, Clock clock)
        implements OperationJob {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePullJob.class);
    private static final String PULL = "Pull the image from the registry";

    /** Bounds the request. A layer that is not listed is sent again, but still stored once. */
    private static final int MAX_KNOWN = 2_000;

    /** The label with which an administrator lets a worker get logins and resolve tags. Only they can label nodes. */
    private static final Map.Entry<String, String> TRUSTED = Map.entry("image-pulls", "trusted");

    /**
     * Like {@link #TRUSTED}, and the master leaves every pull to that worker, as for its mirror or its signature
     * policy.
     */
    private static final Map.Entry<String, String> ALWAYS = Map.entry(TRUSTED.getKey(), "always");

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
        try (BegunPull begun = begin(context, asked)) {
            return begun.finish();
        }
    }

    /** A pull whose download may be under way. For the job's thread. Closing it discards what was not finished. */
    @FunctionalInterface
    public interface BegunPull extends Closeable {
        /** Does the rest of {@link #pull}. Blocks. */
        String finish() throws InterruptedException, IOException;

        @Override
        default void close() throws IOException {}
    }

    /** Resolves a reference. If the master pulls the image itself, its download goes on in the background. */
    public BegunPull begin(JobContext context, ImagePull asked) throws InterruptedException {
        context.stage(PULL);
        new ImageReference(asked.reference())
                .registry()
                .map(host -> host.replaceFirst(":[0-9]+$", ""))
                .flatMap(OutboundPolicy.of(asked.role(), context.resources())::objection)
                .ifPresent(why -> {
                    throw failed("Cannot pull from that registry: " + why + ".");
                });
        List<String> workers = workers(context.resources(), asked);
        List<String> appointed = context.resources().list(CoreKinds.NODE).stream()
                .filter(node -> hasLabel(node, ALWAYS))
                .map(Resource::id)
                .toList();
        if (asked.node().isEmpty() && !appointed.isEmpty()) {
            return () -> pullThroughWorker(
                    context,
                    asked,
                    workers.stream().filter(appointed::contains).toList(),
                    "No worker with the label %s is available. ".formatted(ALWAYS));
        }
        Optional<String> architecture = architecture(context.resources(), workers.getFirst());
        if (!asked.node().isEmpty() || architecture.isEmpty()) {
            return () -> pullThroughWorker(context, asked, workers, "");
        }
        ImageReference reference = new ImageReference(asked.reference());
        Pull.Builder login = login(context.resources(), asked);
        RegistryClient registry;
        ImageManifest manifest;
        try {
            registry = new RegistryClient(
                    reference,
                    asked.login().isEmpty()
                            ? Optional.empty()
                            : Optional.of(login.getUser() + ":" + login.getPassword()),
                    OutboundPolicy.of(asked.role(), context.resources()),
                    manifests);
            manifest = ImageManifest.resolve(reference, architecture.get(), registry::document);
            if (!RegistryDownload.canUnpack(manifest)) {
                throw new IOException("its layers have another compression than gzip");
            }
        } catch (IOException | IllegalArgumentException e) {
            // An engine may know a mirror, a proxy or a private authority.
            return () -> pullThroughWorker(
                    context,
                    asked,
                    workers,
                    "The master cannot pull %s: %s. ".formatted(asked.reference(), e.getMessage()));
        }
        return new MasterPull(context, asked, registry, manifest);
    }

    /** The master's own download of an image. */
    private final class MasterPull implements BegunPull {
        private final JobContext context;
        private final ImagePull asked;
        private final ImageManifest manifest;
        private final RegistryDownload download;
        private final TaskRunner thread = new TaskRunner("pull");
        private final CompletableFuture<List<ImageBlob>> layers = new CompletableFuture<>();

        MasterPull(JobContext context, ImagePull asked, RegistryClient registry, ImageManifest manifest) {
            this.context = context;
            this.asked = asked;
            this.manifest = manifest;
            // A run of the previous leader term may still be cleaning up its own files.
            this.download = new RegistryDownload(
                    receiver.images(), "pull-%s-%d-".formatted(context.operation(), clock.nanos()));
            thread.executeHeavy(() -> fetch(registry));
        }

        private void fetch(RegistryClient registry) {
            try {
                layers.complete(download.fetch(manifest, registry, context::step));
            } catch (IOException | InterruptedException | RuntimeException e) {
                layers.completeExceptionally(e);
            } finally {
                layers.completeExceptionally(new IOException("the download has ended early"));
            }
        }

        @Override
        public String finish() throws InterruptedException {
            context.stage(PULL);
            try {
                List<ImageBlob> fetched = awaitLayers();
                context.stage(ImageReceiver.STAGE);
                var image = register(
                        context,
                        asked,
                        image(asked, manifest.digest(), Json.utf8(manifest.configuration()).length, fetched));
                requireMatch(manifest, image);
                long received = download.newBytes();
                download.adopt();
                return ImagePullJob.this.finish(context, asked, image, received);
            } catch (IOException e) {
                throw failed("Cannot pull %s: %s.".formatted(asked.reference(), e.getMessage()));
            }
        }

        private List<ImageBlob> awaitLayers() throws InterruptedException, IOException {
            try {
                return layers.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RuntimeException refusal) {
                    throw refusal;
                }
                throw new IOException(
                        String.valueOf(Objects.requireNonNull(e.getCause()).getMessage()), e);
            }
        }

        /** The thread may be in the middle of a write, so its files are deleted when it has ended. */
        @Override
        public void close() {
            var _ = layers.whenComplete((_, _) -> {
                try {
                    download.close();
                } catch (IOException e) {
                    LOG.warn("cannot delete the files of a pull", e);
                }
            });
            thread.close();
        }
    }

    /** An earlier pull may have registered the same configuration with other layers. */
    private static void requireMatch(ImageManifest manifest, Resource<ImageSpec, NoStatus> image) {
        if (!manifest.describes(image.spec())) {
            throw failed("Image '%s' has other layers than its manifest. Delete it, and pull again."
                    .formatted(image.name()));
        }
    }

    /** Returns the manifest of a reference with a digest, and throws unless a worker's image matches it. */
    private static Optional<ImageManifest> verify(
            Resources resources, String node, ImagePull asked, Content content, ImageSpec image) {
        ImageReference reference = new ImageReference(asked.reference());
        var worker = resources.require(CoreKinds.NODE, node);
        if (reference.digest().isEmpty() || worker.spec().master()) {
            return Optional.empty();
        }
        try {
            ImageManifest manifest = ImageManifest.resolve(
                    reference,
                    architecture(resources, node).orElse("amd64"),
                    ImageManifest.among(content.getDocumentsList()));
            if (!manifest.describes(image)) {
                throw new IOException("it has sent another image");
            }
            return Optional.of(manifest);
        } catch (IOException e) {
            throw failed(
                    "Worker '%s' has not proved the digest of %s: %s. With Docker it cannot; let the master reach the registry then."
                            .formatted(worker.name(), asked.reference(), e.getMessage()));
        }
    }

    private static Optional<String> architecture(Resources resources, String node) {
        return ObservedNode.of(resources.view(), node).capacity().flatMap(ObservedNode.Capacity::architecture);
    }

    private static boolean hasLabel(Resource<?, ?> node, Map.Entry<String, String> label) {
        return label.getValue().equals(node.meta().labels().get(label.getKey()));
    }

    private static boolean mayPull(Resource<NodeSpec, NodeStatus> node, ImagePull asked) {
        return node.spec().master()
                || hasLabel(node, TRUSTED)
                || hasLabel(node, ALWAYS)
                || (asked.login().isEmpty()
                        && new ImageReference(asked.reference()).digest().isPresent());
    }

    /** The text {@code obstacle} says why the master does not pull, and precedes a refusal. */
    private String pullThroughWorker(JobContext context, ImagePull asked, List<String> workers, String obstacle)
            throws InterruptedException, IOException {
        context.stage(PULL);
        String node = receiver.steps()
                .once(
                        context,
                        step("worker", asked),
                        () -> workers.stream()
                                .filter(id -> mayPull(context.resources().require(CoreKinds.NODE, id), asked))
                                .findFirst()
                                .orElseThrow(() -> failed(obstacle
                                        + "A worker gets a login or resolves a tag only if it has the label %s."
                                                .formatted(TRUSTED))));
        var request = NodeRequest.newBuilder().setPull(request(context.resources(), asked));
        try (JobRequest worker = receiver.broker().start(context, step("image", asked), node, request)) {
            Content content = worker.next().getContent();
            context.stage(ImageReceiver.STAGE);
            ImageSpec offered = describe(context.resources(), asked, content);
            Optional<ImageManifest> manifest = verify(context.resources(), node, asked, content, offered);
            var image = register(context, asked, offered);
            manifest.ifPresent(expected -> requireMatch(expected, image));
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
            return finish(context, asked, image, received);
        }
    }

    private String finish(JobContext context, ImagePull asked, Resource<ImageSpec, NoStatus> image, long received)
            throws InterruptedException, IOException {
        if (!hasAllFiles(image.spec())) {
            throw failed("The active master lacks a layer of the image. Pull it again.");
        }
        context.step();
        receiver.steps()
                .run(
                        context,
                        step("tag", asked),
                        new TagImage(
                                image.id(),
                                asked,
                                ImageConfiguration.read(receiver.images()
                                        .find(image.spec().digest())
                                        .orElseThrow())));
        context.log("%s is image %.12s; %d KiB of it were new."
                .formatted(asked.reference(), image.spec().digest(), Math.ceilDiv(received, 1024)));
        return image.id();
    }

    private Pull.Builder login(Resources resources, ImagePull asked) {
        Pull.Builder pull = Pull.newBuilder().setReference(asked.reference());
        if (!asked.login().isEmpty()) {
            var login = resources.require(GuestKinds.SECRET, asked.login());
            pull.setUser(login.spec().user())
                    .setPassword(
                            unsealer.open(login.key().specRow(), login.spec().value()));
        }
        return pull;
    }

    private Pull.Builder request(Resources resources, ImagePull asked) {
        Pull.Builder pull = login(resources, asked);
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
    private Resource<ImageSpec, NoStatus> register(JobContext context, ImagePull asked, ImageSpec image)
            throws InterruptedException {
        String digest = image.digest();
        var create = new KindCommand(
                GuestKinds.IMAGE,
                "create",
                planning -> asked.version(planning.resources(), digest)
                        .map(found -> CommandPlan.of(planning.newTransaction(), found.key(), ""))
                        .orElseGet(() -> new CreateImage(asked.versionName(digest), image).plan(planning)));
        receiver.steps().run(context, step("image %.12s".formatted(digest), asked), create);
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
        return image(asked, content.getDigest(), bytes, layers);
    }

    private static ImageSpec image(ImagePull asked, String digest, long bytes, List<ImageBlob> layers) {
        return new ImageSpec(
                digest, bytes, ImageSpec.Layout.LAYERS, false, Optional.empty(), Optional.of(asked.result(layers)));
    }

    /** Returns at least one. Those that run an earlier version come first: their engines have the shared layers. */
    private static List<String> workers(Resources resources, ImagePull asked) {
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
        Stream<String> others = asked.node().isEmpty() ? resources.view().ids(CoreKinds.NODE).stream() : Stream.empty();
        List<String> workers = Stream.of(experienced, Stream.of(asked.node()), others)
                .flatMap(nodes -> nodes)
                .flatMap(node -> scheduler.place(engineOn(node)).stream())
                .map(CandidateNode::id)
                .distinct()
                .toList();
        if (workers.isEmpty()) {
            throw new ProblemException(new Problem.Failed("no_worker", scheduler.why(engineOn(asked.node()))));
        }
        return workers;
    }

    /** One operation may pull several images. */
    private static String step(String name, ImagePull asked) {
        return "%s %.12s".formatted(name, Sha256Digests.hex(asked.reference() + " " + asked.login()));
    }

    private static ResourceRequirements engineOn(String node) {
        return new ResourceRequirements(0, 0, 0, Set.of(), false, false, new Placement(node, "", "", ""), Set.of());
    }

    private static ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed("image_pull", why));
    }
}
