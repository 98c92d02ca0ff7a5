package dev.covey.importer;

import dev.covey.model.DisplayNames;
import java.util.HashSet;
import java.util.Set;

/** Generates valid resource names that no other resource of the same kind has. */
final class FreeNames {
    private final Set<String> taken = new HashSet<>();

    void reserve(String name) {
        taken.add(name);
    }

    /** Returns the wanted name if possible, and otherwise one with the qualifier in parentheses. */
    String claim(String wanted, String qualifier) {
        String base = DisplayNames.sanitized(wanted);
        String name = base;
        for (int attempt = 1; !taken.add(name); attempt++) {
            String suffix = " (%s%s)".formatted(DisplayNames.prefix(qualifier, 40), attempt == 1 ? "" : " " + attempt);
            name = DisplayNames.prefix(base, DisplayNames.MAX_LENGTH - suffix.length()) + suffix;
        }
        return name;
    }
}
