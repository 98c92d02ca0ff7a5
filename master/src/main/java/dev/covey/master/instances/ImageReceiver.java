package dev.covey.master.instances;

import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.ImageSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Type;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** Receives images that workers upload to the masters. */
public record ImageReceiver(NodeRequestBroker broker, JobCommandRunner steps, BlobStore images) {

    /** The stage name shown to users. */
    static final String STAGE = "Upload it to the masters";

    private static final int PIECES_BETWEEN_LOOKS = 256;

    /** Asks a worker to produce an image and stores it under {@code name}. */
    void fetch(
            JobContext context,
            String node,
            NodeRequest.Builder errand,
            String name,
            ImageSpec.Layout layout)
            throws InterruptedException, IOException {
        try (NodeRequestBroker.ActiveRequest worker = broker.ask(node, errand)) {
            Content content = worker.next(context).getContent();
            context.stage(STAGE);
            store(
                    context,
                    worker,
                    name,
                    new ImageSpec(content.getDigest(), content.getLength(), layout, false));
        }
    }

    /** Stores an image whose content a worker sends next. Leaves no image if that fails. */
    public void store(
            JobContext context,
            NodeRequestBroker.ActiveRequest worker,
            String name,
            ImageSpec image)
            throws InterruptedException, IOException {
        steps.run(context, "image", new CreateInstanceDependency(name, image));
        boolean whole = false;
        try {
            long arrived = 0;
            for (int pieces = 1; arrived < image.bytes(); pieces++) {
                ByteBuffer piece = MessageBytes.of(worker.next(context).getOutput());
                int length = piece.remaining();
                long _ = images.append(image.digest(), image.bytes(), arrived, piece);
                arrived += length;
                if (pieces % PIECES_BETWEEN_LOOKS == 0) {
                    context.step();
                }
            }
            String id = context.resources().find(Type.IMAGE, name).id();
            steps.run(context, "whole", new CompleteImage(id));
            whole = true;
        } finally {
            if (!whole) {
                steps.run(
                        context,
                        "nothing",
                        new DeleteUnused<>(
                                Type.IMAGE, InstanceSpec::image, name, OptionalLong.empty()));
            }
        }
    }
}
