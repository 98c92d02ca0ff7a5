package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiResponse;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.BooleanSupplier;

/** Checks the caller's access before each burst of writes and at each flush of a response. Not thread-safe. */
final class RevocableStream extends FilterOutputStream {

    private static final class RevokedException extends IOException {}

    private final BooleanSupplier allowed;
    private boolean unflushed;

    private RevocableStream(OutputStream out, BooleanSupplier allowed) {
        super(out);
        this.allowed = allowed;
    }

    /** Runs a writer until it is done or no longer allowed. One that has nothing to send should still flush. */
    static void write(ApiResponse.Writer writer, OutputStream out, BooleanSupplier allowed) throws IOException {
        try {
            writer.write(new RevocableStream(out, allowed));
        } catch (RevokedException _) {
            // The response ends here, and the client's next request is refused with the reason.
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (!unflushed) {
            check();
        }
        unflushed = true;
        out.write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        check();
        if (unflushed) {
            unflushed = false;
            out.flush();
        }
    }

    private void check() throws RevokedException {
        if (!allowed.getAsBoolean()) {
            throw new RevokedException();
        }
    }
}
