package dev.covey.model;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that a user probably meant by a misspelled one. */
public final class NearestName {

    private static final int MAX_LENGTH = 64;

    private NearestName() {}

    /**
     * Returns the valid name that is closest to a mistyped one, ignoring case. It is empty if even that one neither
     * starts with what was typed nor shares two thirds of its characters.
     */
    public static Optional<String> of(String typed, Collection<String> valid) {
        if (typed.isEmpty() || typed.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        String wanted = lower(typed);
        return valid.stream()
                .filter(name ->
                        lower(name).startsWith(wanted) || distance(wanted, lower(name)) <= (name.length() + 2) / 3)
                .sorted()
                .min(Comparator.comparingInt(name -> distance(wanted, lower(name))));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Levenshtein distance. */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, j -> j);
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
