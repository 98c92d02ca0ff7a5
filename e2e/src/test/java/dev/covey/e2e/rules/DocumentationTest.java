package dev.covey.e2e.rules;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import javax.lang.model.element.Modifier;
import org.junit.jupiter.api.Test;

final class DocumentationTest {
    private static final ParsedSources MAIN = ParsedSources.MAIN;

    @Test
    void everyPackageHasANullMarkedPackageInfo() {
        RuleViolations violations = new RuleViolations(
                "package-info",
                "who opens a package learns from package-info.java what it is for, and the"
                        + " compiler that null is marked in it: write its comment and"
                        + " @NullMarked");
        for (String kind : Set.of("main", "test")) {
            RepositoryFiles.java(kind).stream()
                    .map(file -> Objects.requireNonNull(file.getParent()))
                    .distinct()
                    .filter(folder -> !isMarked(folder))
                    .forEach(folder -> violations.add(folder.toString(), "has none, or no @NullMarked"));
        }
        violations.assertNone();
    }

    @Test
    void everyPublicTypeHasAComment() {
        RuleViolations violations = new RuleViolations(
                "type-comment",
                "a public type is read by people who do not read its code: say what it is,"
                        + " its units and ranges, who may call it, and what goes wrong");
        MAIN.types.stream()
                .filter(type -> type.tree().getModifiers().getFlags().contains(Modifier.PUBLIC))
                .filter(type -> type.comment() == null)
                .forEach(type -> violations.add(type.name(), "has no comment"));
        violations.assertNone();
    }

    @Test
    void theIndexListsEveryDecisionWithItsTitle() throws IOException {
        RuleViolations violations = new RuleViolations(
                "decision-index", "readers find decisions by area: add a row to docs/decisions/README.md");
        Path folder = RepositoryFiles.ROOT.resolve("docs/decisions");
        String index = Files.readString(folder.resolve("README.md"));
        try (DirectoryStream<Path> records = Files.newDirectoryStream(folder, "0*.md")) {
            for (Path file : records) {
                String row = Files.readAllLines(file)
                        .getFirst()
                        .replaceFirst("# (\\d+)\\. (.*)", "| $1 | [$2](" + file.getFileName() + ") |");
                if (!index.contains(row)) {
                    violations.add(String.valueOf(file.getFileName()), "has no row that starts with " + row);
                }
            }
        }
        violations.assertNone();
    }

    /** Tests may lie in a package that the program describes. */
    private static boolean isMarked(Path folder) {
        Path described = Path.of(folder.toString().replace("/src/test/", "/src/main/"));
        return isMarkedHere(folder) || isMarkedHere(described);
    }

    private static boolean isMarkedHere(Path folder) {
        Path file = folder.resolve("package-info.java");
        if (!Files.exists(RepositoryFiles.ROOT.resolve(file))) {
            return false;
        }
        String text = RepositoryFiles.text(file);
        return text.contains("@NullMarked") && text.startsWith("/**");
    }
}
