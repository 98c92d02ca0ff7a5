package dev.covey.e2e.rules;

import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SizeTest {
    private static final ParsedSources MAIN = ParsedSources.MAIN;
    private static final ParsedSources TESTS = new ParsedSources(RepositoryFiles.java("test"));

    @Test
    void noFileExceeds600Lines() {
        RuleViolations violations =
                new RuleViolations("file-size", "a file over 600 lines holds more than one concept; split it");
        for (Path file : RepositoryFiles.files(".java", ".ts", ".tsx", ".css", ".sh", ".proto")) {
            List<String> lines = RepositoryFiles.lines(file);
            // Nobody reads or changes what a program has written.
            if (lines.size() > 600 && !lines.getFirst().endsWith("Do not edit.")) {
                violations.add(file.toString(), "has " + lines.size() + " lines");
            }
        }
        violations.assertNone();
    }

    @Test
    void noMethodExceeds75Lines() {
        RuleViolations violations =
                new RuleViolations("method-size", "a method over 75 lines does several things; name them");
        for (ParsedSources parsed : List.of(MAIN, TESTS)) {
            parsed.methods.stream()
                    .filter(method -> method.lines() > 75)
                    .forEach(method -> violations.add(method.subject(), "has " + method.lines()));
        }
        violations.assertNone();
    }

    @Test
    void controlFlowIsShallow() {
        RuleViolations violations =
                new RuleViolations("nesting", "more than 3 levels can't be read; return early or extract");
        for (ParsedSources.Method method : MAIN.methods) {
            int depth = NestingDepth.of(method.tree());
            if (depth > 3) {
                violations.add(method.subject(), "nests " + depth + " levels");
            }
        }
        violations.assertNone();
    }

    @Test
    void noConstructorTakesMoreThanTenArguments() {
        RuleViolations violations =
                new RuleViolations("constructor", "a class that needs more than 10 things does too much; split it");
        MAIN.methods.stream()
                .filter(SizeTest::isConstructorOfClass)
                .filter(method -> method.tree().getParameters().size() > 10)
                .forEach(method -> violations.add(method.subject(), "takes too many"));
        violations.assertNone();
    }

    private static boolean isConstructorOfClass(ParsedSources.Method method) {
        MethodTree tree = method.tree();
        return tree.getName().contentEquals("<init>") && method.owner().tree().getKind() == Tree.Kind.CLASS;
    }
}
