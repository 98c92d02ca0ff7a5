package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NamesTest {
    /** Standard terms of Java or of the field that are not in the glossary. */
    private static final Set<String> STANDARD_TERMS = Set.of(
            "Autoscaler",
            "Bytes",
            "Clock",
            "Copyable",
            "Deadline",
            "Json",
            "Key",
            "Kind",
            "Main",
            "Resources",
            "Scheduler",
            "Type");

    private static final Set<String> EMPTY_PACKAGES =
            Set.of("util", "utils", "helper", "helpers", "common", "misc", "impl", "base", "internal");

    /** Metaphors that the code once used, each with the term that replaced it. */
    private static final Map<String, String> RETIRED_WORDS = Map.ofEntries(
            Map.entry("answering", "healthy or reachable"),
            Map.entry("believe[ds]?", "trusted"),
            Map.entry("bought", "provided"),
            Map.entry("carries|carriers?", "inUse or client"),
            Map.entry("doors?", "socket, port or service"),
            Map.entry("drafted", "planned"),
            Map.entry("entrances?", "listener"),
            Map.entry("errands?", "node request"),
            Map.entry("heirs?", "successor"),
            Map.entry("judge[ds]?|judgements?", "check or evaluate"),
            Map.entry("leash(es)?", "watchdog"),
            Map.entry("offices?", "roles"),
            Map.entry("parcels?", "segment"),
            Map.entry("patience", "timeout"),
            Map.entry("reigns?", "leader term"),
            Map.entry("seats?", "voting role"),
            Map.entry("sights?|sightings?", "report"),
            Map.entry("tales?", "scenario"),
            Map.entry("tells?|told", "notify, send, run or received"),
            Map.entry("trouble[ds]?", "error or warning"),
            Map.entry("whole", "complete or total"),
            Map.entry("wish(e[ds])?", "request or placement"));

    /** Comments, literals and the names of tests, which are sentences; or else an identifier, as group 1. */
    private static final Pattern TOKEN = Pattern.compile(
            "//[^\\n]*|/\\*.*?\\*/|\"{3}.*?\"{3}|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)++'"
                    + "|@(?:Test|ParameterizedTest|RepeatedTest)\\b.*?void \\w+|(\\w+)",
            Pattern.DOTALL);

    private static final Pattern WORD = Pattern.compile("[A-Z]+(?![a-z])|[A-Z]?[a-z]+");

    @Test
    void identifiersUseNoRetiredWord() {
        Pattern anyRetired = Pattern.compile(
                RETIRED_WORDS.keySet().stream().sorted().collect(Collectors.joining("|")), Pattern.CASE_INSENSITIVE);
        RuleViolations violations = new RuleViolations("retired-word", "use the field's standard term");
        for (Path file : RepositoryFiles.files(".java", ".proto")) {
            identifiers(RepositoryFiles.text(file))
                    .flatMap(name -> WORD.matcher(name).results().map(MatchResult::group))
                    .distinct()
                    .filter(anyRetired.asMatchPredicate())
                    .forEach(word -> violations.add(file.toString(), "has '" + word + "'; write " + replacement(word)));
        }
        violations.assertNone();
    }

    @Test
    void onlyCodeCountsAsIdentifiers() {
        assertThat(identifiers("a /* b */ \"c\\\"d\" '\"' e // f\n @Test void g() { h_i; }"))
                .containsExactly("a", "e", "h_i");
    }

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

    private static Stream<String> identifiers(String source) {
        return TOKEN.matcher(source)
                .results()
                .map(token -> token.group(1))
                .filter(Objects::nonNull)
                .distinct();
    }

    private static String replacement(String word) {
        return RETIRED_WORDS.entrySet().stream()
                .filter(entry -> word.toLowerCase(Locale.ROOT).matches(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
    }

    private static List<String> topLevelNames() {
        return Stream.of("main", "test")
                .flatMap(kind -> RepositoryFiles.java(kind).stream())
                .map(file -> String.valueOf(file.getFileName()).replace(".java", ""))
                .filter(name -> !name.equals("package-info"))
                .toList();
    }
}
