package dev.covey.pki.password;

import dev.covey.model.Sha256Digests;
import dev.covey.pki.RandomSource;
import dev.covey.pki.RandomText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Time-based one-time passwords (RFC 6238) with the parameters that every authenticator app supports: HMAC-SHA-1, six
 * digits and steps of 30 seconds.
 */
public final class OneTimePasswords {

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int KEY_CHARACTERS = 32;
    private static final int STEP_SECONDS = 30;

    private OneTimePasswords() {}

    /** Returns a new key of 160 bits in base32. */
    public static String newKey(RandomSource random) {
        return RandomText.of(random, BASE32, KEY_CHARACTERS);
    }

    /** Returns whether a text has the form of {@link #newKey}. */
    public static boolean isKey(String text) {
        return text.matches("[A-Z2-7]{32}");
    }

    /** Returns a new recovery code of 80 bits, in four groups. */
    public static String newRecoveryCode(RandomSource random) {
        return RandomText.of(random, BASE32, 16).replaceAll("(.{4})(?!$)", "$1-");
    }

    /** Returns the hash under which a recovery code is stored. Case, spaces and dashes do not matter. */
    public static String recoveryHash(String code) {
        return Sha256Digests.hex(code.replaceAll("[ -]", "").toUpperCase(Locale.ROOT));
    }

    /** Returns the code that an app shows at a time. */
    public static String code(String key, Instant at) {
        return code(key, at.getEpochSecond() / STEP_SECONDS);
    }

    /**
     * Returns the step that a code belongs to, if that is the present one or a neighbour, and after {@code usedStep}.
     */
    public static OptionalLong verify(String key, String code, Instant now, long usedStep) {
        long step = now.getEpochSecond() / STEP_SECONDS;
        return LongStream.rangeClosed(Math.max(step - 1, usedStep + 1), step + 1)
                .filter(each -> Sha256Digests.constantTimeEquals(code(key, each), code.replace(" ", "")))
                .findFirst();
    }

    private static String code(String key, long step) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base32.decode(key.getBytes(StandardCharsets.US_ASCII)), "HmacSHA1"));
            byte[] hash =
                    mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            int truncated = ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xf) & Integer.MAX_VALUE;
            return String.format(Locale.ROOT, "%06d", truncated % 1_000_000);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA1", e);
        }
    }
}
