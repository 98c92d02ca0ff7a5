package dev.covey.master.guests.images;

import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.cluster.membership.ssh.SshCredentials;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.master.platform.outbound.ResumedDownload;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageChecksum;
import dev.covey.model.guests.storage.ImageLayoutDetector;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.time.Clock;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Downloads an image to the active master. The image exists only once its checksum has matched. A download goes on
 * after a broken connection, and starts again after a change of master.
 *
 * @param secrets holds the URLs that have a query
 */
public record ImageDownloadJob(JobCommandRunner steps, BlobStore images, PendingSshCredentials secrets, Clock clock)
        implements OperationJob {

    private static final String DOWNLOAD = "Download it";
    private static final String CHECK = "Check and store it";
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MAX_DURATION = Duration.ofHours(12);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    @Override
    public String type() {
        return StartImageDownload.TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(DOWNLOAD, CHECK);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException, IOException {
        String name = context.parameters(StartImageDownload.Parameters.class).image();
        // A run of the previous leader term may still be cleaning up its own file.
        String staged = "download-%s-%d".formatted(context.operation(), clock.nanos());
        context.stage(DOWNLOAD);
        try {
            ImageSpec image = fetch(context, url(context), images.stage(staged));
            ImageChecks.requireSameContent(context.resources(), name, image);
            // An earlier attempt may have ended between the two commands.
            if (context.resources()
                    .named(GuestKinds.IMAGE, name)
                    .filter(earlier -> earlier.spec().digest().equals(image.digest()))
                    .isEmpty()) {
                steps.run(context, "image", new CreateImage(name, image));
            }
            images.adopt(staged, image.digest());
        } finally {
            images.discard(staged);
        }
        var stored = context.resources().find(GuestKinds.IMAGE, name);
        steps.run(context, "complete " + stored.id(), CompleteImage.of(stored, images));
        return "image " + name;
    }

    private ImageUrl url(JobContext context) {
        var asked = context.parameters(StartImageDownload.Parameters.class);
        return ImageUrl.parse(
                asked.hasQuery() && secrets.take(context.operation()) instanceof SshCredentials.Password complete
                        ? complete.value()
                        : asked.url());
    }

    private ImageSpec fetch(JobContext context, ImageUrl url, Path file) throws InterruptedException, IOException {
        var asked = context.parameters(StartImageDownload.Parameters.class);
        ImageChecksum checksum = ImageChecksum.parse(asked.checksum());
        OutboundPolicy policy = OutboundPolicy.of(asked.role(), context.resources());
        MessageDigest published = checksum.newDigest();
        MessageDigest own = Sha256Digests.newDigest();
        try (var download = new ResumedDownload(offset -> open(url, policy, offset));
                FileOutputStream out = new FileOutputStream(file.toFile())) {
            OutputStream digested = new DigestOutputStream(new DigestOutputStream(out, own), published);

            copy(context, url, download, digested, file);
        } catch (OutboundException e) {
            throw failed(url, String.valueOf(e.getMessage()));
        }
        context.stage(CHECK);
        Optional<String> mismatch = checksum.mismatch(published);
        if (mismatch.isPresent()) {
            throw new ProblemException(new Problem.Failed("image_checksum", mismatch.get()));
        }
        ImageSpec.Layout layout = layout(file, url);
        context.step();
        return new ImageSpec(HexFormat.of().formatHex(own.digest()), Files.size(file), layout, false);
    }

    /** Redirects may lead from https to http, because the checksum vouches for the content. */
    private static OutboundResponse open(ImageUrl url, OutboundPolicy policy, long offset) throws IOException {
        OutboundResponse response = OutboundRetries.send(() -> new OutboundRequest("GET", url.uri(), policy)
                .from(offset)
                .followingRedirects()
                .silentForAtMost(MAX_SILENCE)
                .send(MAX_DURATION));
        if (!response.hasFile()) {
            try (response) {
                throw failed(url, "it answered with " + response.refusal());
            }
        }
        return response;
    }

    private void copy(JobContext context, ImageUrl url, ResumedDownload download, OutputStream out, Path file)
            throws InterruptedException, IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long announced = download.announcedBytes();
        long received = 0;
        long checked = clock.nanos();
        long reported = checked;
        requireRoom(url, announced, received, file);
        context.log(progress(announced, received));
        for (int count = download.read(buffer); count >= 0; count = download.read(buffer)) {
            out.write(buffer, 0, count);
            received += count;
            long now = clock.nanos();
            if (now - checked >= CHECK_INTERVAL.toNanos()) {
                checked = now;
                context.step();
                requireRoom(url, announced, received, file);
            }
            if (now - reported >= REPORT_INTERVAL.toNanos()) {
                reported = now;
                context.log(progress(announced, received));
            }
        }
        requireRoom(url, announced, received, file);
        context.log(progress(announced, received));
    }

    private static void requireRoom(ImageUrl url, long announced, long received, Path file) throws IOException {
        long bytes = Math.max(announced, received);
        if (bytes > ImageSpec.MAX_BYTES) {
            throw failed(url, "it is larger than " + (ImageSpec.MAX_BYTES >> 30) + " GiB");
        }
        if (!DiskReserve.hasRoom(file, bytes - received)) {
            throw failed(url, String.valueOf(DiskReserve.exceeded(file).getMessage()));
        }
    }

    private static String progress(long announced, long received) {
        long mebibytes = Math.ceilDiv(received, 1 << 20);
        return announced < 0
                ? "Received %d MiB.".formatted(mebibytes)
                : "Received %d of %d MiB.".formatted(mebibytes, Math.ceilDiv(announced, 1 << 20));
    }

    private static ProblemException failed(ImageUrl url, String why) {
        return new ProblemException(new Problem.Failed(
                "image_download",
                "Cannot download the image from %s: %s.".formatted(url.uri().getHost(), why)));
    }

    private static ImageSpec.Layout layout(Path file, ImageUrl url) {
        try {
            return ImageLayoutDetector.detect(file, url.toString());
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed("image_content", "%s is not an image: %s.".formatted(url, e.getMessage())));
        }
    }
}
