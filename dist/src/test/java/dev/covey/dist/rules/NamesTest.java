package dev.covey.dist.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NamesTest {
    /** Standard terms of Java or of the field that are not in the glossary. */
    private static final Set<String> STANDARD_TERMS =
            Set.of("Autoscaler", "Bytes", "Clock", "Json", "Key", "Kind", "Main", "Resources", "Scheduler", "Type");

    private static final Set<String> EMPTY_PACKAGES =
            Set.of("util", "utils", "helper", "helpers", "common", "misc", "impl", "base", "internal");

    @Test
    void topLevelNamesAreUnique() {
        assertThat(topLevelNames()).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void aOneWordNameIsInTheGlossaryOrAStandardTerm() {
        String glossary = RepositoryFiles.text(Path.of("docs/glossary.md"));
        assertThat(topLevelNames())
                .filteredOn(name -> name.matches("[A-Z][a-z0-9]*") && !STANDARD_TERMS.contains(name))
                .allMatch(name -> glossary.contains("\n| " + name.toLowerCase(Locale.ROOT) + " |"));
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

    private static List<String> topLevelNames() {
        return Stream.of("main", "test")
                .flatMap(kind -> RepositoryFiles.java(kind).stream())
                .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
                .filter(name -> !name.equals("package-info"))
                .toList();
    }
}
