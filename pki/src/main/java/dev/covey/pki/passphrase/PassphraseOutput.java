package dev.covey.pki.passphrase;

import dev.covey.pki.RandomSource;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Encrypts a stream with a passphrase. Unless {@link #finish} is called, readers reject the file as truncated. Not
 * thread-safe.
 */
public final class PassphraseOutput extends OutputStream {

    private final OutputStream out;
    private final PassphraseKey key;
    private final byte[] chunk = new byte[PassphraseKey.CHUNK];
    private int filled;
    private long number;

    /** Writes the file header. The caller closes the underlying stream. */
    public PassphraseOutput(OutputStream out, String passphrase, RandomSource random) throws IOException {
        this.out = out;
        this.key = PassphraseKey.generate(passphrase, random);
        out.write(key.head());
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (filled == chunk.length) {
                pass(false);
            }
            int many = Math.min(length - done, chunk.length - filled);
            System.arraycopy(bytes, from + done, chunk, filled, many);
            filled += many;
            done += many;
        }
    }

    /** Writes the final chunk; nothing may be written afterwards. */
    public void finish() throws IOException {
        pass(true);
        out.flush();
    }

    private void pass(boolean last) throws IOException {
        out.write(key.encrypt(number++, last, chunk, filled));
        filled = 0;
    }
}
