package dev.covey.pki.passphrase;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;

/**
 * Decrypts a stream written by {@link PassphraseOutput}. It returns only authenticated data and detects truncation. Not
 * thread-safe.
 */
public final class PassphraseInput extends InputStream {

    private static final int LOCKED = PassphraseKey.CHUNK + PassphraseKey.TAG;

    private final InputStream in;
    private final PassphraseKey key;
    private byte[] ahead;
    private byte[] plain = {};
    private int read;
    private long number;
    private boolean over;

    /**
     * Reads the header and derives the key. The caller closes the underlying stream.
     *
     * @throws dev.covey.model.ProblemException if the passphrase is wrong
     */
    public PassphraseInput(InputStream in, String passphrase) throws IOException {
        this.in = in;
        byte[] head = in.readNBytes(PassphraseKey.HEAD);
        if (head.length < PassphraseKey.HEAD) {
            throw new EOFException("it is cut short");
        }
        this.key = PassphraseKey.of(passphrase, head);
        this.ahead = in.readNBytes(LOCKED);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
        if (most == 0) {
            return 0;
        }
        while (read == plain.length) {
            if (over) {
                return -1;
            }
            next();
        }
        int many = Math.min(most, plain.length - read);
        System.arraycopy(plain, read, into, from, many);
        read += many;
        return many;
    }

    /** Decrypts the next chunk. Reads one chunk ahead, because the last chunk has a different nonce. */
    private void next() throws IOException {
        byte[] locked = ahead;
        ahead = locked.length < LOCKED ? new byte[0] : in.readNBytes(LOCKED);
        over = ahead.length == 0;
        try {
            plain = key.decrypt(number++, over, locked);
            read = 0;
        } catch (GeneralSecurityException e) {
            throw new IOException("it is damaged or cut short", e);
        }
    }
}
