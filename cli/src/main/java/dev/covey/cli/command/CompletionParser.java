package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.ManifestExporter;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.LoginContexts;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Parses a partial command line and finds completion candidates. */
final class CompletionParser {

    private static final int MOST = 200;
    private static final String FILES = ApiRequests.of("config-files");

    /** Lists that come in one piece, and cannot be searched. */
    private final String last;

    private final Map<String, String> values = new HashMap<>();
    private CommandSpec command;
    private Optional<OptionSpec> open = Optional.empty();
    private int positionals;

    CompletionParser(CommandSpec root, List<String> words) {
        command = root;
        last = unquoted(words.getLast());
        words.subList(0, words.size() - 1).forEach(word -> read(unquoted(word)));
    }

    /** Shells pass words as they were typed: with quotes, of which the last may still be open. */
    private static String unquoted(String word) {
        StringBuilder plain = new StringBuilder();
        char quote = 0;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c == '\\' && quote != '\'' && i + 1 < word.length()) {
                plain.append(word.charAt(++i));
            } else if (c == quote) {
                quote = 0;
            } else if (quote == 0 && (c == '\'' || c == '"')) {
                quote = c;
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }

    private void read(String word) {
        if (open.isPresent()) {
            values.put(open.get().longestName(), word);
            open = Optional.empty();
        } else if (word.startsWith("-")) {
            String[] parts = word.split("=", 2);
            Optional<OptionSpec> option = Optional.ofNullable(command.findOption(parts[0]));
            if (parts.length == 2) {
                values.put(parts[0], parts[1]);
            } else {
                open = option.filter(o -> o.arity().max() > 0);
            }
        } else if (command.subcommands().containsKey(word)) {
            command = command.subcommands().get(word).getCommandSpec();
        } else {
            positionals++;
        }
    }

    /** The unfinished word. */
    String last() {
        return last;
    }

    /** Returns the candidates for the last word; the caller filters them by prefix. */
    List<String> candidates() {
        if (open.isPresent()) {
            return of(open.get());
        }
        if (last.startsWith("-")) {
            return command.options().stream()
                    .filter(o -> !o.hidden())
                    .flatMap(o -> Stream.of(o.names()))
                    .filter(name -> name.startsWith("--"))
                    .sorted()
                    .toList();
        }
        List<String> found = new ArrayList<>(positionals == 0 ? commands() : List.of());
        command.positionalParameters().stream()
                .filter(p -> p.index().contains(positionals))
                .findFirst()
                .ifPresent(p -> found.addAll(of(p)));
        return List.copyOf(found);
    }

    private List<String> commands() {
        return command.subcommands().entrySet().stream()
                .filter(e -> !e.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private List<String> of(ArgSpec place) {
        String label = place.paramLabel();
        if (place.type().isEnum()) {
            return Stream.of(place.type().getEnumConstants())
                    .map(word -> word.toString().toLowerCase(Locale.ROOT))
                    .toList();
        }
        if (label.matches("[a-z-]+(\\|[a-z-]+)+")) {
            return List.of(label.split("\\|"));
        }
        return switch (label) {
            case "ROLE" -> List.of("admin", "viewer", "worker", "master", "master,worker", "witness", "observer");
            case "PATH" -> place.isPositional() ? names(FILES) : List.of();
            case "SHELL" -> List.of("bash", "zsh", "fish");
            case "NAME" -> place.isPositional() ? applications() : List.of();
            case "KIND" -> ManifestExporter.kinds();
            case "REPOSITORY" -> names(ApiRequests.of("backup-repositories"));
            default ->
                KindCatalog.ALL.stream()
                        .filter(kind -> kind.named() && kind.placeholder().equals(label))
                        .flatMap(kind -> names(collection(kind)).stream())
                        .toList();
        };
    }

    /** Services and jobs share their subcommands, and with them the label of the name. */
    private List<String> applications() {
        return command.qualifiedName().matches("\\S+ (service|job) (?!create).*")
                ? names(ApiRequests.of(command.qualifiedName().split(" ", 3)[1] + "s"))
                : List.of();
    }

    private static String collection(Kind kind) {
        boolean outsideClusters = kind == CoreKinds.CLUSTER || kind == CoreKinds.ADMIN || kind == CoreKinds.TOKEN;
        return outsideClusters ? "/v1/" + kind.plural() : ApiRequests.of(kind.plural());
    }

    /** Fetches resource names. Ignores errors, because completion must stay silent. */
    private List<String> names(String path) {
        try {
            ApiTarget.Overrides overrides = new ApiTarget.Overrides(
                    values.getOrDefault("--server", System.getenv("COVEY_SERVER")),
                    values.getOrDefault("--token", System.getenv("COVEY_TOKEN")),
                    Path.of(directory()));
            ApiClient client = new ApiClient(ApiTarget.find(overrides, LoginContexts.ofUser()))
                    .forCluster(values.get("--cluster"));
            if (path.equals(FILES)) {
                return Api.ConfigFiles.of(client.list(path)).items().stream()
                        .map(file -> CellFormatter.text(file.path()))
                        .toList();
            }
            return Api.ResourceList.of(client.list(path + ApiRequests.query("q", last), MOST)).items().stream()
                    .map(item -> CellFormatter.text(item.name()))
                    .toList();
        } catch (CliException e) {
            return List.of();
        }
    }

    private String directory() {
        String fromEnvironment = System.getenv("COVEY_DATA_DIR");
        return values.getOrDefault("--data-dir", fromEnvironment == null ? GlobalOptions.DATA_DIR : fromEnvironment);
    }
}
