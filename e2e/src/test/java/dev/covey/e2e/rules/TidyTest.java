package dev.covey.e2e.rules;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules about the text of files, whatever language they are in. */
final class TidyTest {
    /** Text that stands in no file with one of the {@code endings}. */
    record Unwanted(String rule, String reason, Pattern text, List<String> endings) {
        @Override
        public String toString() {
            return rule;
        }
    }

    private static final List<String> CODE = List.of(".java", ".ts", ".tsx", ".css", ".sh", ".proto");

    private static final List<String> ALL = List.of(
            ".java", ".ts", ".tsx", ".css", ".sh", ".proto", ".md", ".xml", ".yaml", ".yml", ".json", ".txt", ".awk",
            ".html", "covey", "dev", ".ci/run");

    static Stream<Unwanted> unwanted() {
        return Stream.of(
                new Unwanted(
                        "unfinished",
                        "what is left to do has a number, so that somebody can find it: TODO(#12)",
                        Pattern.compile("\\b(TO[D]O(?! ?\\(#\\d+\\))|FIX[M]E|XX[X]|HAC[K])\\b"),
                        CODE),
                new Unwanted(
                        "mocks",
                        "a mock repeats what its author believes; write a fake or use the real" + " thing",
                        Pattern.compile("org\\.mockit[o]|mockit[o]-|easymoc[k]|powermoc[k]"),
                        List.of(".java", ".xml")),
                new Unwanted(
                        "disabled-test",
                        "a test that does not run protects nothing: mend it or take it out",
                        Pattern.compile("@Disable[d]\\b|\\b(it|test|describe)\\.(skip|todo|only)\\("),
                        List.of(".java", ".ts", ".tsx")),
                new Unwanted(
                        "machine-path",
                        "a path of somebody's machine means nothing on another one",
                        Pattern.compile("(^|[\\s\"'`(=])/(w[o]rk|f[a]rm|tmp/w[t]|Us[e]rs)/"),
                        ALL),
                new Unwanted(
                        "message-formula",
                        "a message says what is wrong and what to do, in a sentence of its own: see docs/style.md",
                        Pattern.compile("[\"`]Expecte[d] "),
                        List.of(".java", ".ts", ".tsx", ".mjs", ".sh", ".go")),
                new Unwanted("tab", "spaces only", Pattern.compile("\t"), CODE),
                new Unwanted(
                        "trailing-space",
                        "it makes empty differences",
                        Pattern.compile("[ \\t]+$", Pattern.MULTILINE),
                        CODE));
    }

    @ParameterizedTest
    @MethodSource("unwanted")
    void noFileContainsBannedText(Unwanted unwanted) {
        RuleViolations violations = new RuleViolations(unwanted.rule, unwanted.reason);
        for (Path file : RepositoryFiles.files(unwanted.endings.toArray(String[]::new))) {
            report(file, line -> unwanted.text.matcher(line).find(), violations);
        }
        violations.assertNone();
    }

    @Test
    void noLineExceedsTheColumnLimit() {
        RuleViolations violations =
                new RuleViolations("line-length", "Java has 120 columns, as its formatter, and the rest 100");
        // Formatters do not break texts, and may let a text they broke stick out by a word.
        String text = "^ +(\\+ )?\".{1,85}\"[,;]?$|`[^`]{40,}`|\"[^\"]{70,}\"";
        Pattern unbreakable = Pattern.compile("https?://\\S{30}|[0-9a-f]{64}|^import |" + text);
        for (Path file : RepositoryFiles.files(".java", ".ts", ".tsx", ".sh", ".awk", ".proto")) {

            int columns = file.toString().endsWith(".java") ? 120 : 100;
            report(
                    file,
                    line -> line.length() > columns
                            && !unbreakable.matcher(line).find(),
                    violations);
        }
        violations.assertNone();
    }

    @Test
    void testsDoNotSleep() {
        RuleViolations violations =
                new RuleViolations("sleep", "a sleep is too short or too long: await a condition with a bound");
        for (Path file : RepositoryFiles.java("test")) {
            report(file, line -> line.contains("Thread.sle" + "ep("), violations);
        }
        violations.assertNone();
    }

    @Test
    void everyTestFileHasAnAssertion() {
        RuleViolations violations = new RuleViolations("no-assertion", "a test that expects nothing cannot fail");
        Pattern expects = Pattern.compile("assert|expect|verify|check\\(|\\.isEqualTo|extends \\w+Suite");
        for (Path file : RepositoryFiles.files("Test.java", ".test.ts", ".test.tsx", ".spec.ts")) {
            String text = RepositoryFiles.text(file);
            boolean inherits =
                    Pattern.compile("extends \\w*Conformance").matcher(text).find();
            if (!expects.matcher(text).find() && !inherits) {
                violations.add(file.toString(), "expects nothing");
            }
        }
        violations.assertNone();
    }

    private static void report(Path file, Predicate<String> unwanted, RuleViolations violations) {
        List<String> lines = RepositoryFiles.lines(file);
        for (int i = 0; i < lines.size(); i++) {
            if (unwanted.test(lines.get(i))) {
                violations.add(
                        file.toString(), "line " + (i + 1) + ": " + lines.get(i).strip());
            }
        }
    }
}
