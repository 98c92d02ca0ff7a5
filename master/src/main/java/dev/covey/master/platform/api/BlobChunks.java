package dev.covey.master.platform.api;

import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.blob.BlobStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/** Serves large files, such as images and packages, to nodes in resumable chunks. */
public final class BlobChunks {
    /** Maximum size of a chunk served to nodes, in bytes. */
    private static final int LARGEST_PART = 4 << 20;

    /** Where in the file a chunk begins. */
    public static final QueryParameter OFFSET =
            QueryParameter.number("offset", "Where in the file this part begins, in bytes.");

    private BlobChunks() {}

    /** Returns the chunk at {@code ?offset=} of blob {@code {digest}}, to nodes only. */
    public static ApiResponse download(ApiCall call, StoreReader reader, BlobStore blobs) {
        boolean member = ForwardedHeaders.node(call.request(), reader.local()).isPresent()
                && !ForwardedHeaders.is(call.request());
        Path file = Optional.of(call.variable("digest"))
                .filter(digest -> member && digest.matches("[0-9a-f]{64}"))
                .flatMap(blobs::find)
                .orElseThrow(HttpErrors::noSuchPath);
        try (FileChannel from = FileChannel.open(file)) {
            long offset = offset(call);
            long left = Math.max(0, from.size() - offset);
            ByteBuffer part = ByteBuffer.allocate((int) Math.min(LARGEST_PART, left));
            while (part.hasRemaining() && from.read(part, offset + part.position()) >= 0) {}
            return ApiResponse.of(200, "application/octet-stream", part.array());
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "blob_unreadable",
                    "Cannot read the file: %s. Check this master's disk.".formatted(e.getMessage())));
        }
    }

    /** Returns the {@code offset} parameter, or 0. */
    public static long offset(ApiCall call) {
        String text = OFFSET.of(call).orElse("0");
        if (!text.matches("[0-9]{1,15}")) {
            throw HttpErrors.malformed("malformed_offset", "'offset' must be a number.");
        }
        return Long.parseLong(text);
    }
}
