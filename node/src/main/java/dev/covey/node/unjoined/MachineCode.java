package dev.covey.node.unjoined;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.RandomSource;
import dev.covey.pki.RandomText;
import dev.covey.runtime.net.RateLimiter;
import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Locale;

/**
 * The 80-bit access code for the join page, printed on the machine itself. After five wrong codes in a row from one
 * client network, that network gets one attempt every 30 seconds. Other networks are not affected. Safe from any
 * thread.
 */
final class MachineCode {

    /** The error code for a wrong machine code. */
    static final String WRONG = "wrong_code";

    /** The error code for too many wrong attempts. */
    static final String LOCKED = "code_locked";

    /** Omits characters that look alike. */
    private static final String ALPHABET = "23456789abcdefghjkmnpqrstuvwxyz";

    private static final int LENGTH = 16;
    private static final int LONGEST = 64;
    private static final int FREE_TRIES = 5;
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final String code;
    private final RateLimiter tries;

    MachineCode(RandomSource random, Clock clock) {
        this.code = RandomText.of(random, ALPHABET, LENGTH);
        this.tries = new RateLimiter(PAUSE, FREE_TRIES, clock);
    }

    /** Returns the code in groups of four characters. */
    String text() {
        return String.join("-", code.split("(?<=\\G.{4})"));
    }

    /** Throws unless the code matches, ignoring spaces, dashes and case. */
    synchronized void check(String given, InetAddress from) {
        if (!tries.tryAcquire(from, 1)) {
            throw locked("Try again in %d s.".formatted(PAUSE.toSeconds()));
        }
        boolean brief = given.length() <= LONGEST;
        if (brief && Sha256Digests.constantTimeEquals(code, plain(given))) {
            tries.refund(from, FREE_TRIES);
            return;
        }
        throw new ProblemException(new Problem.Forbidden(
                WRONG,
                "This is not the code that 'covey server' printed on this machine. Check its output or" + " journal."));
    }

    private static String plain(String given) {
        return given.replaceAll("[\\s-]", "").toLowerCase(Locale.ROOT);
    }

    private static ProblemException locked(String remedy) {
        return new ProblemException(new Problem.LimitReached(LOCKED, "Too many wrong codes. " + remedy));
    }

    @Override
    public String toString() {
        return "MachineCode";
    }
}
