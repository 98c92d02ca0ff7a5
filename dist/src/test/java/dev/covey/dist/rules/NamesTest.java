package dev.covey.dist.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class NamesTest {
    private static final List<String> EMPTY_WORDS =
            List.of(
                    "Manager", "Helper", "Util", "Utils", "Impl", "Base", "Common", "Service",
                    "Data", "Info", "Misc", "Stuff", "Object", "Wrapper");

    private static final Set<String> EMPTY_PACKAGES =
            Set.of(
                    "util",
                    "utils",
                    "helper",
                    "helpers",
                    "common",
                    "misc",
                    "impl",
                    "base",
                    "internal");

    @Test
    void aTypeIsNamedAfterWhatItIs() {
        RuleViolations violations =
                new RuleViolations(
                        "type-name",
                        "a name says what a thing is or does; these words say nothing. Name the"
                                + " concept");
        CompiledClasses.written()
                .filter(type -> !type.getSimpleName().isEmpty())
                .filter(type -> EMPTY_WORDS.stream().anyMatch(word -> endsIn(type, word)))
                .forEach(type -> violations.add(type.getName(), "has an empty word in its name"));
        violations.assertNone();
    }

    @Test
    void aPackageIsNamedAfterItsConcept() {
        RuleViolations violations =
                new RuleViolations("package-name", "a package is one concept; name it after the concept");
        CompiledClasses.written()
                .map(JavaClass::getPackageName)
                .distinct()
                .filter(name -> EMPTY_PACKAGES.contains(name.substring(name.lastIndexOf('.') + 1)))
                .forEach(name -> violations.add(name, "is named after no concept"));
        violations.assertNone();
    }

    private static boolean endsIn(JavaClass type, String word) {
        return type.getSimpleName().endsWith(word);
    }
}
