package dev.covey.model.units;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads numbers as people and spreadsheets write them. */
public final class NumberText {

    /** Any number that {@link #parse} may understand. */
    static final String NUMBER = "[0-9][0-9.,'’\\h]{0,30}(?<=[0-9])(?:[eE]\\+?[0-9]{1,2})?";

    private static final Pattern GROUPED =
            Pattern.compile("[1-9][0-9]{0,2}(?:([.,])[0-9]{3}(?:\\1[0-9]{3})+|(['’\\h])[0-9]{3}(?:\\2[0-9]{3})*)");
    private static final Pattern TWO_WAYS = Pattern.compile("[1-9][0-9]{0,2}(,[0-9]{3}|\\.[0-9]{2}0)");
    private static final Pattern PLAIN = Pattern.compile("[0-9]{1,20}([.,][0-9]{1,15})?([eE]\\+?[0-9]{1,2})?");

    private NumberText() {}

    /** Returns a number, or nothing if the text is none. It refuses one that may have a separator of thousands. */
    static Optional<BigDecimal> parse(String text) {
        if (GROUPED.matcher(text).matches()) {
            return Optional.of(new BigDecimal(text.replaceAll("[^0-9]", "")));
        }
        if (TWO_WAYS.matcher(text).matches()) {
            throw new UnreadableValueException("can be read in two ways. Write %s or %s."
                    .formatted(
                            text.replaceAll("[.,]", ""),
                            decimal(text).stripTrailingZeros().toPlainString()));
        }
        return Optional.of(text).filter(PLAIN.asMatchPredicate()).map(NumberText::decimal);
    }

    private static BigDecimal decimal(String text) {
        return new BigDecimal(text.replace(',', '.'));
    }

    /** Reads a field of the API that holds a whole number. A size or a duration may have a unit. */
    public static long field(String name, String text) {
        return ByteSizes.isField(name)
                ? ByteSizes.parseField(name, text)
                : DurationText.unitOf(name, text)
                        .map(unit -> DurationText.parse(text, unit))
                        .orElseGet(() -> integer(text));
    }

    static long integer(String text) {
        BigDecimal number = parse(text.strip())
                .filter(found -> found.stripTrailingZeros().scale() <= 0 && found.precision() - found.scale() <= 18)
                .orElseThrow(() -> new UnreadableValueException("must be a whole number."));
        if (number.scale() < 0) {
            throw new UnreadableValueException("has lost its last digits. Format the column as a number or as text.");
        }
        return number.longValueExact();
    }
}
