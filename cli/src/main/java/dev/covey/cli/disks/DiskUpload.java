package dev.covey.cli.disks;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.guests.storage.UploadPosition;
import dev.covey.model.units.ByteSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.function.Supplier;

/**
 * Copies a disk into a new volume, without its holes. It goes on where an earlier attempt has stopped, if the disk is
 * the same up to there. For one thread; blocks.
 */
public final class DiskUpload {

    private static final String VOLUMES = "/v1/clusters/self/volumes";
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_PASSES = 10;
    private static final byte[] ZEROS = new byte[UploadPosition.CHUNK_BYTES];

    private final ApiClient client;
    private final CommandWaiter waiter;
    private final OpenDisk disk;
    private final String name;
    private final String path;

    /** The position after the chunks of this pass. */
    private UploadPosition read = UploadPosition.START;

    private UploadPosition stored = UploadPosition.START;
    private Instant reported;
    private long sentBytes;

    /** Creates the volume, or finds the unfinished one of that name. */
    public DiskUpload(ApiClient client, CommandWaiter waiter, OpenDisk disk, Api.BeginUploadRequest volume) {
        this.client = client;
        this.waiter = waiter;
        this.disk = disk;
        Api.Volume created = Api.Volume.of(client.post(VOLUMES + ":upload", volume.bytes(disk.bytes())));
        this.name = CellFormatter.text(created.name());
        this.path = VOLUMES + "/" + ApiClient.encodeSegment(created.id());
        this.reported = waiter.clock().instant();
    }

    /** Sends all data that the worker lacks. */
    public void copy() {
        stored = ask(() -> client.get(path + "/upload"));
        if (stored.position() > 0) {
            waiter.notes()
                    .accept("%s: comparing the %s that have arrived earlier."
                            .formatted(name, ByteSizes.binary(stored.position())));
        }
        for (int passes = 0; !pass(); passes++) {
            if (passes == MAX_PASSES) {
                throw new CliException(
                        ExitCode.FAILED,
                        "The upload to volume '%s' keeps losing its position. Does another command upload to it?"
                                .formatted(name));
            }
        }
        waiter.notes()
                .accept("%s: all %s are copied; %s of data were sent."
                        .formatted(name, ByteSizes.binary(disk.bytes()), ByteSizes.binary(sentBytes)));
    }

    /** Makes the copy durable and the volume usable, and returns that. */
    public ApiReply finish(Optional<byte[]> firmwareVariables) {
        disk.requireUnchanged();
        var request = new Api.FinishUploadRequest()
                .digest(stored.digest())
                .firmwareVariables(firmwareVariables
                        .map(Base64.getEncoder()::encodeToString)
                        .orElse(null));
        return client.post(path + ":complete", request);
    }

    /** Reads the disk from its start. Returns false if the worker turns out to be at another position. */
    private boolean pass() {
        read = UploadPosition.START;
        for (PrimitiveIterator.OfLong offsets = disk.dataChunks().iterator(); offsets.hasNext(); ) {
            long offset = offsets.nextLong();
            byte[] data = disk.read(offset);
            report(offset);
            if (!Arrays.equals(data, 0, data.length, ZEROS, 0, data.length)
                    && !(skipTo(offset) && offer(offset, data))) {
                return false;
            }
        }
        return skipTo(disk.bytes()) && offer(disk.bytes(), new byte[0]) && (read.equals(stored) || startAgain());
    }

    /** Crosses a long hole with empty chunks. */
    private boolean skipTo(long offset) {
        boolean inStep = true;
        while (inStep && offset - read.position() > UploadPosition.MAX_GAP_BYTES) {
            inStep = offer(read.position() + UploadPosition.MAX_GAP_BYTES, new byte[0]);
        }
        return inStep;
    }

    private boolean offer(long offset, byte[] data) {
        UploadPosition before = read;
        read = before.after(offset, data);
        if (!before.equals(stored)) {
            // The worker has this chunk from an earlier attempt, unless the disk has changed.
            return read.position() <= stored.position() || startAgain();
        }
        stored =
                ask(() -> client.upload("%s:upload?offset=%d&after=%s".formatted(path, offset, before.digest()), data));
        sentBytes += data.length;
        return stored.equals(read);
    }

    private boolean startAgain() {
        waiter.notes()
                .accept("%s: the disk has changed since the earlier attempt, so all of it is copied again."
                        .formatted(name));
        stored = UploadPosition.START;
        return false;
    }

    private UploadPosition ask(Supplier<ApiReply> request) {
        try {
            Api.UploadPosition answer =
                    Api.UploadPosition.of(waiter.until(() -> Optional.of(request.get()), "No answer."));
            return new UploadPosition(answer.position(), answer.digest());
        } catch (CliException e) {
            throw new CliException(
                    e.exit(),
                    "The upload to volume '%s' has stopped, and goes on if you repeat the command. The cluster says: %s"
                            .formatted(name, e.getMessage()));
        }
    }

    private void report(long offset) {
        if (waiter.clock().instant().isAfter(reported.plus(PROGRESS_INTERVAL))) {
            reported = waiter.clock().instant();
            waiter.notes()
                    .accept("%s: %s of %s (%d %%)"
                            .formatted(
                                    name,
                                    ByteSizes.binary(offset),
                                    ByteSizes.binary(disk.bytes()),
                                    100 * offset / disk.bytes()));
        }
    }
}
