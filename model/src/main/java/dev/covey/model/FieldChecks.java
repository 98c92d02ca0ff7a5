package dev.covey.model;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Validates the fields of records and API inputs. Each failure is thrown as a {@link Problem.Invalid}.
 *
 * <p>The checks are for input. Stored data may be older than a check, so it is decoded {@linkplain #tolerating without
 * them}. A constructor of a stored record must therefore also finish after a check has failed.
 */
public final class FieldChecks {

    /** Maximum length of an id. */
    public static final int MAX_ID = 64;

    private static final int MAX_SHOWN = 80;
    private static final Pattern HOST =
            Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?|[0-9A-Fa-f:.]{2,45}");

    private static final ScopedValue<Predicate<Problem>> TOLERATED = ScopedValue.newInstance();
    private static final ScopedValue<Boolean> MUST_PARSE = ScopedValue.newInstance();

    private FieldChecks() {}

    /** Runs work on this thread. Within it, a failed check returns normally if the predicate accepts its problem. */
    public static <T> T tolerating(Predicate<Problem> tolerated, Supplier<T> work) {
        return ScopedValue.where(TOLERATED, tolerated).call(work::get);
    }

    /** Runs work on this thread. Within it, a text that does not {@linkplain #parses parse} is never tolerated. */
    public static <T> T requiringParsableText(Supplier<T> work) {
        return ScopedValue.where(MUST_PARSE, true).call(work::get);
    }

    /** Runs steps as one check, which ends at its first failure. Use it for steps that cannot continue after one. */
    public static void asOne(Runnable steps) {
        try {
            ScopedValue.where(TOLERATED, _ -> false).run(steps);
        } catch (ProblemException e) {
            fail(e.problem());
        }
    }

    /**
     * Validates a text that is parsed again at each use. A resource whose stored text fails is unreadable, because
     * nothing could work with it. So a parser must never become stricter.
     */
    public static void parses(Supplier<?> parser) {
        var _ = parsed(parser);
    }

    /** Like {@link #parses}, and returns the result for further checks; empty after a tolerated failure. */
    public static <T> Optional<T> parsed(Supplier<T> parser) {
        try {
            return Optional.of(tolerating(_ -> false, parser));
        } catch (ProblemException e) {
            if (MUST_PARSE.isBound() && e.problem() instanceof Problem.Invalid invalid) {
                // The parser's own message quotes the text, which may be a secret path.
                throw new ProblemException(
                        new Problem.Invalid(invalid.field(), "has a value that this version cannot parse."));
            }
            fail(e.problem());
            return Optional.empty();
        }
    }

    /** Like {@link #parses}, and returns the text in the form that its parser prints. */
    public static String normalized(String text, Function<String, ?> parser) {
        return parsed(() -> String.valueOf(parser.apply(text))).orElse(text);
    }

    private static void fail(Problem problem) {
        if (!TOLERATED.isBound() || !TOLERATED.get().test(problem)) {
            throw new ProblemException(problem);
        }
    }

    /**
     * Throws unless the condition holds.
     *
     * @param reason the rest of a sentence that starts with the field's name, such as "cannot be set in a cloud."
     */
    public static void require(boolean holds, String field, String reason) {
        if (!holds) {
            fail(new Problem.Invalid(field, reason));
        }
    }

    /**
     * Throws "FIELD must be ALLOWED, not 'FOUND'." unless the condition holds.
     *
     * @param found the value that was given; use {@link #require} if there is none, or if it may be a secret
     */
    public static void that(boolean holds, String field, String allowed, Object found) {
        if (!holds) {
            fail(invalid(field, allowed, found));
        }
    }

    /** Validates an id: 1-64 characters of {@code [a-z0-9-]}. */
    public static void id(String field, String value) {
        boolean valid = !value.isEmpty()
                && value.length() <= MAX_ID
                && value.charAt(0) != '-'
                && all(value, c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-');
        that(valid, field, "1-64 characters of a-z, 0-9 and -", value);
    }

    /** Validates a name that people read; see {@link DisplayNames}. */
    public static void name(String field, String value) {
        String name = DisplayNames.normalized(value);
        that(
                !name.isEmpty() && length(name) <= DisplayNames.MAX_LENGTH,
                field,
                "1-" + DisplayNames.MAX_LENGTH + " characters",
                value);
        require(
                all(name, DisplayNames::isPrintable),
                field,
                "must be printable UTF-8 text, without control characters or direction overrides.");
        require(
                !all(name, c -> !DisplayNames.isVisible(c)) && name.equals(name.strip()),
                field,
                "must be visible text that neither starts nor ends with a space.");
        require(!name.equals(".") && !name.equals(".."), field, "cannot be '.' or '..', which a URL cannot hold.");
    }

    /** Validates that a string has no control characters and a length, in code points. */
    public static void text(String field, String value, int least, int most) {
        if (length(value) < least || length(value) > most || !all(value, c -> !Character.isISOControl(c))) {
            fail(invalid(field, least + "-" + most + " characters without control characters", value));
        }
    }

    /** Validates a host name or IP address. */
    public static void host(String field, String value) {
        that(HOST.matcher(value).matches(), field, "a host name or an IP address", value);
    }

    /** Validates a TCP or UDP port. */
    public static void port(String field, int value) {
        range(field, value, 1, 65535);
    }

    /** Validates that a number is within an inclusive range. */
    public static void range(String field, long value, long least, long most) {
        if (value < least || value > most) {
            fail(invalid(field, "a number from " + least + " to " + most, value));
        }
    }

    /** Validates a number from 0 to a maximum and returns it; empty for 0, which stands for none. */
    public static <N extends Number> Optional<N> positiveOrNone(String field, Optional<N> value, long most) {
        value.ifPresent(number -> range(field, number.longValue(), 0, most));
        return value.filter(number -> number.longValue() > 0);
    }

    /** Validates that a count does not exceed a maximum. */
    public static void maxCount(String field, int count, int most) {
        if (count > most) {
            fail(new Problem.Invalid(field, "can have at most " + most + " entries, not " + count + "."));
        }
    }

    private static Problem invalid(String field, String allowed, Object found) {
        return new Problem.Invalid(field, allowed, shown(found));
    }

    /** Every row that is read passes through these checks, and a stream of code points takes several times as long. */
    private static boolean all(String text, IntPredicate allowed) {
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (!allowed.test(codePoint)) {
                return false;
            }
            i += Character.charCount(codePoint);
        }
        return true;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String shown(Object found) {
        StringBuilder clean = new StringBuilder();
        String.valueOf(found)
                .codePoints()
                .limit(MAX_SHOWN + 2)
                .forEach(c -> clean.appendCodePoint(DisplayNames.isPrintable(c) ? c : '?'));
        return DisplayNames.abbreviated(clean.toString(), MAX_SHOWN + 1);
    }
}
