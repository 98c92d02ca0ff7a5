package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Receives images that workers upload to the masters. */
public record ImageReceiver(NodeRequestBroker broker, JobCommandRunner steps, BlobStore images) {

    /** The stage name shown to users. */
    public static final String STAGE = "Upload it to the masters";

    /** Asks a worker to produce an image and stores it under {@code name}. */
    public void fetch(
            JobContext context,
            String node,
            NodeRequest.Builder request,
            String name,
            ImageSpec.Layout layout,
            Optional<String> snapshotOf)
            throws InterruptedException, IOException {
        try (JobRequest worker = broker.start(context, "image", node, request)) {
            Content content = worker.next().getContent();
            context.stage(STAGE);
            store(
                    context,
                    worker,
                    name,
                    new ImageSpec(content.getDigest(), content.getLength(), layout, false, snapshotOf));
        }
    }

    /**
     * Stores an image whose content a worker sends next. Leaves no image if that fails. A resumed job receives the
     * content from its start, because the worker keeps the file.
     */
    public void store(JobContext context, JobRequest worker, String name, ImageSpec image)
            throws InterruptedException, IOException {
        ImageChecks.requireSameContent(context.resources(), name, image);
        boolean lacksContent = ImageChecks.lacksContent(context.resources(), images, name);
        Optional<ImageSpec> earlier = context.resources()
                .named(GuestKinds.IMAGE, name)
                .map(Resource::spec)
                .filter(_ -> context.isResumed() || lacksContent);
        boolean same =
                earlier.filter(found -> found.digest().equals(image.digest())).isPresent();
        if (same && earlier.orElseThrow().complete() && !lacksContent) {
            return;
        }
        if (!same) {
            if (earlier.filter(found -> !found.complete()).isPresent()) {
                discard(context, "outdated", name); // the worker has restarted and made another
            }
            steps.run(context, "image %.12s".formatted(image.digest()), new CreateImage(name, image));
        }
        boolean complete = false;
        try {
            receive(worker, new ImageBlob(image.digest(), image.bytes()));
            var stored = context.resources().find(GuestKinds.IMAGE, name);
            steps.run(context, "complete %.12s".formatted(image.digest()), CompleteImage.of(stored, images));
            complete = true;
        } finally {
            if (!complete && !context.isSuspended()) {
                discard(context, "nothing", name);
            }
        }
    }

    /** Stores the file that a worker sends next. */
    void receive(JobRequest worker, ImageBlob file) throws InterruptedException, IOException {
        for (long arrived = 0; arrived < file.bytes(); ) {
            ByteBuffer piece = MessageBytes.of(worker.next().getOutput());
            int length = piece.remaining();
            long _ = images.append(file.digest(), file.bytes(), arrived, piece);
            arrived += length;
        }
    }

    private void discard(JobContext context, String step, String name) throws InterruptedException {
        steps.run(context, step, new DiscardImage(name));
    }

    /** Deletes an image unless it is complete. Only a complete image can be in use. */
    private record DiscardImage(String name) implements Command {

        @Override
        public Kind kind() {
            return GuestKinds.IMAGE;
        }

        @Override
        public String verb() {
            return "delete";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            var image = context.resources().find(GuestKinds.IMAGE, name);
            TransactionBuilder builder = context.newTransaction();
            return CommandPlan.of(
                    image.spec().complete() ? builder : builder.delete(image), image.key(), "name " + name);
        }
    }
}
