package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses large JSON answers and event streams for the clients that accept gzip. */
final class ResponseCompression {

    /** A smaller answer fits into the first flight of TCP as it is. */
    private static final int MIN_BYTES = 8192;

    private static final Pattern ACCEPTS_GZIP =
            Pattern.compile("(?i)(^|,)\\s*gzip\\s*(;\\s*q=(1|0\\.0*[1-9])[0-9.]*\\s*)?(,|$)");

    private ResponseCompression() {}

    static ApiResponse of(ApiRequest request, ApiResponse response) {
        String type = response.headers().getOrDefault("Content-Type", "");
        if (!ACCEPTS_GZIP.matcher(request.header("Accept-Encoding").orElse("")).find()
                || response.headers().containsKey("Content-Encoding")) {
            return response;
        }
        return switch (response.content()) {
            case ApiResponse.Content.Bytes(byte[] bytes)
            when type.equals("application/json") && bytes.length >= MIN_BYTES ->
                compressed(response, new ApiResponse.Content.Bytes(gzip(bytes)));
            case ApiResponse.Content.Stream(var writer)
            when type.equals(SseWriter.TYPE) && request.method() == RequestMethod.GET ->
                compressed(response, new ApiResponse.Content.Stream(out -> gzip(writer, out)));
            default -> response;
        };
    }

    private static ApiResponse compressed(ApiResponse response, ApiResponse.Content content) {
        return new ApiResponse(response.status(), response.headers(), content)
                .with("Content-Encoding", "gzip")
                .with("Vary", "Accept-Encoding");
    }

    private static byte[] gzip(byte[] bytes) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            gzip(plain -> plain.write(bytes), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static void gzip(ApiResponse.Writer writer, OutputStream out) throws IOException {
        var gzip = new QuickGzip(out);
        try {
            writer.write(gzip);
            gzip.finish();
        } finally {
            gzip.release();
        }
    }

    /** Passes on each flush. It is not closed, because a writer that fails must leave a broken response. */
    private static final class QuickGzip extends GZIPOutputStream {

        QuickGzip(OutputStream out) throws IOException {
            super(out, MIN_BYTES, true);
            def.setLevel(Deflater.BEST_SPEED);
        }

        void release() {
            def.end();
        }
    }
}
