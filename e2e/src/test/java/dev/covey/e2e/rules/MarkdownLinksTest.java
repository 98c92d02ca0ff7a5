package dev.covey.e2e.rules;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class MarkdownLinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\n]*`");
    private static final Pattern DOCUMENT = Pattern.compile("docs/[a-z0-9/-]+\\.md(#[a-z0-9-]+)?");

    @Test
    void everyLinkInTheDocumentsResolves() {
        RuleViolations violations =
                new RuleViolations("dead-link", "a link that leads nowhere costs every reader: mend it");
        for (Path file : RepositoryFiles.files(".md")) {
            String text = CODE.matcher(RepositoryFiles.text(file)).replaceAll("");
            LINK.matcher(text)
                    .results()
                    .map(found -> found.group(1))
                    .filter(link -> !link.contains(":"))
                    .filter(link -> !leadsSomewhere(file, link))
                    .forEach(link -> violations.add(file.toString(), link));
        }
        violations.assertNone();
    }

    /** The console turns such a name into a link, and the API's errors carry it as a path. */
    @Test
    void everyDocumentThatTheProgramNamesExists() {
        RuleViolations violations =
                new RuleViolations("dead-help-link", "errors and the console send people there: mend it");
        for (Path file : RepositoryFiles.files(".java", ".ts", ".tsx")) {
            if (file.toString().matches(".*/src/main/.*|console/src/.*")) {
                DOCUMENT.matcher(RepositoryFiles.text(file))
                        .results()
                        .map(MatchResult::group)
                        .filter(link -> !leadsSomewhere(Path.of("README.md"), link))
                        .forEach(link -> violations.add(file.toString(), link));
            }
        }
        violations.assertNone();
    }

    private static boolean leadsSomewhere(Path from, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
        Path absolute = RepositoryFiles.ROOT.resolve(target);
        boolean anchored = parts.length == 2 && target.toString().endsWith(".md");
        return Files.exists(absolute) && (!anchored || anchors(target).contains(parts[1]));
    }

    /** The headings of a document as links name them. */
    private static Set<String> anchors(Path file) {
        return Pattern.compile("(?m)^#+ +(.*)$")
                .matcher(RepositoryFiles.text(file))
                .results()
                .map(MarkdownLinksTest::anchor)
                .collect(Collectors.toSet());
    }

    private static String anchor(MatchResult heading) {
        return heading.group(1)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .strip()
                .replace(' ', '-');
    }
}
