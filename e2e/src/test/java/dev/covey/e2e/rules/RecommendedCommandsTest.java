package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.CliFactory;
import dev.covey.node.command.NodeCommandLine;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses every {@code covey} command that a message, the help, the console or a document names. A text may leave
 * arguments out, but the subcommands, options and values that it has must be valid.
 */
final class RecommendedCommandsTest {

    /** A command between delimiters, after a prompt, or after a verb that recommends it. */
    private static final List<Pattern> COMMANDS = Stream.of(
                    "`(?:\\./)?covey\\s([^`]+)`",
                    "'(?:\\./)?covey ([^'\\n]+)'",
                    "\"(?:\\./)?covey ([a-z-][^\"\\n]*)\"",
                    "<code>\\s*covey\\s([^<]+)</code>",
                    "\\$\\(covey ([^)]+)\\)",
                    "(?m)(?:[$|] |sudo |&& )(?:\\./)?covey ([a-z-].*)$",
                    "(?i:run|with|use|see|try|is|:) +covey ([a-z].*?)(?:[.,;]\\B|[\"`\\n" + "]|$)")
            .map(Pattern::compile)
            .toList();

    /** A line that is a command if a subcommand follows. Some file formats start this way, too. */
    private static final Pattern LINE = Pattern.compile("(?m)^ *(?:\\./)?covey (([a-z-]+).*)$");

    /** A shell word, or the operator or comment that ends a command. */
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\$\\([^)]*\\)|\\$?\\{[^}]*}|\\S)+");

    private static final Pattern END = Pattern.compile("(\\|\\|?|&&?|;|#.*|\\d?>.*|<[^>]*|\\\\)");
    private static final Pattern PLACEHOLDER = Pattern.compile(".*(%[sd\\d]|[${<…]).*|[A-Z_:]+");

    private final CommandLine root = commandLine();

    @Test
    void everyCommandThatATextNamesExists() {
        Map<String, Path> commands = new TreeMap<>();
        ParsedSources.MAIN.texts.forEach(text -> commandsIn(text.value()).forEach(c -> commands.put(c, text.file())));
        for (Path file : RepositoryFiles.files(".md", ".txt", ".html", ".ts", ".tsx", ".go", ".sh")) {
            if (!file.toString().matches(".*(/src/test/|\\.test\\.|/e2e/|/simulated/).*")) {
                commandsIn(RepositoryFiles.text(file)).forEach(c -> commands.put(c, file));
            }
        }
        RuleViolations violations = new RuleViolations(
                "recommended-command", "people paste the commands that Covey recommends: name one that exists");
        commands.forEach((command, file) ->
                errors(command).forEach(error -> violations.add(file + ": covey " + command, error)));
        violations.assertNone();
        assertThat(commands).as("commands found").hasSizeGreaterThan(500);
    }

    /** The console shows these messages too, and removes what is in parentheses. */
    @Test
    void theMastersMessagesNameOptionsOnlyInParentheses() {
        RuleViolations violations = new RuleViolations(
                "option-in-message",
                "the console has no options: say it in words, and add the option as in '... (--force).'");
        Pattern quoted = Pattern.compile("'[a-z][^']* [^']*'|covey [a-z].*| \\(--[^()]*\\)");
        Pattern sentenceWithOption = Pattern.compile("(?s).*\\b(?:with|use|add|Use|or|unless|of|than) --[a-z].*");
        ParsedSources.MAIN.texts.stream()
                .filter(text -> text.file().toString().matches("(master|model|importer|compose)/.*"))
                .filter(text -> sentenceWithOption
                        .matcher(quoted.matcher(text.value()).replaceAll(""))
                        .matches())
                .forEach(text -> violations.add(text.file().toString(), text.value()));
        violations.assertNone();
    }

    @Test
    void wrongSubcommandsOptionsAndValuesAreFound() {
        String text = """
                Run 'covey clock confirm', or `covey user
                create anna --limits 1GB`. <code>covey node remove --forced</code>
                $ covey status -o xml | less
                Then run covey node undrain %s.
                """;
        assertThat(commandsIn(text))
                .hasSize(5)
                .allMatch(command -> !errors(command).isEmpty());
        assertThat(errors("user create %s --limit SIZE")).isEmpty();
    }

    private List<String> commandsIn(String text) {
        if (!text.contains("covey")) {
            return List.of();
        }
        String joined = text.replace("\\\n", " ");
        return Stream.concat(
                        COMMANDS.stream()
                                .flatMap(pattern -> pattern.matcher(joined).results()),
                        LINE.matcher(joined)
                                .results()
                                .filter(line -> root.getSubcommands().containsKey(line.group(2))))
                .map(found -> found.group(1).strip().replaceAll("\\s+", " "))
                .distinct()
                .toList();
    }

    private List<String> errors(String command) {
        // A message about a service, a job or a cluster starts with its noun. Services have all shared subcommands.
        String[] words = WORD.matcher(command.replaceFirst("^%(1\\$)?s (?=[a-z])", "service "))
                .results()
                .map(MatchResult::group)
                .takeWhile(END.asMatchPredicate().negate())
                .map(word -> word.replaceAll("^[\"'\\[]|[\"'\\])]$|(?<=\\w)%s$", ""))
                .toArray(String[]::new);
        List<Exception> errors = new ArrayList<>();
        for (ParseResult result = root.parseArgs(CliFactory.ordered(words));
                result != null;
                result = result.subcommand()) {
            errors.addAll(result.errors());
        }
        return errors.stream()
                .filter(error -> !isLeftToTheReader(error))
                .map(error -> String.valueOf(error.getMessage()))
                .distinct()
                .toList();
    }

    private static boolean isLeftToTheReader(Exception error) {
        return switch (error) {
            case MissingParameterException _ -> true;
            case UnmatchedArgumentException unmatched ->
                unmatched.getUnmatched().stream().allMatch(word -> word.matches("%s|…|\\$\\{.*"));
            case ParameterException invalid
            when invalid.getValue() != null ->
                PLACEHOLDER.matcher(invalid.getValue()).matches();
            default -> String.valueOf(error.getMessage()).startsWith("Missing required subcommand");
        };
    }

    private static CommandLine commandLine() {
        var commands = CliFactory.commands(InstantSource.system());
        NodeCommandLine.addTo(commands);
        return collectingErrors(CliFactory.commandLine("0", commands));
    }

    private static CommandLine collectingErrors(CommandLine line) {
        line.getCommandSpec().parser().collectErrors(true);
        line.getSubcommands().values().forEach(RecommendedCommandsTest::collectingErrors);
        return line;
    }
}
