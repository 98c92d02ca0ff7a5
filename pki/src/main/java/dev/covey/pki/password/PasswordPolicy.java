package dev.covey.pki.password;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import dev.covey.pki.RandomText;

/** Validates administrators' passwords and generates new ones that are easy to read aloud. */
public final class PasswordPolicy {

    /** Minimum length of a user-chosen password. */
    public static final int MIN_LENGTH = 10;

    /** Maximum length of any password. */
    public static final int MAX_LENGTH = 256;

    // Omits easily confused letters and digits.
    private static final String READABLE = "abcdefghjkmnpqrstuvwxyz23456789";

    private PasswordPolicy() {}

    /** A new password: four groups of five characters, 99 random bits. */
    public static String generate(RandomSource random) {
        return RandomText.of(random, READABLE, 20).replaceAll("(.{5})(?=.)", "$1-");
    }

    /** Rejects a password that is too short, too long or has fewer than four distinct characters. */
    public static void check(String password) {
        int characters = password.codePointCount(0, password.length());
        if (characters < MIN_LENGTH || characters > MAX_LENGTH) {
            throw refused("must have %d-%d characters, not %d.".formatted(MIN_LENGTH, MAX_LENGTH, characters));
        }
        if (password.codePoints().distinct().count() < 4) {
            throw refused("is too repetitive. Use at least 4 different characters.");
        }
    }

    private static ProblemException refused(String reason) {
        // Never include the password in the error.
        return new ProblemException(new Problem.Invalid("password", reason));
    }
}
