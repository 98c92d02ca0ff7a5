package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;

/** Reads the values that manifests take from the environment or from files, and keeps them out of messages. */
final class ExternalValues {

    /** Where a value comes from: an environment variable, or a file if {@code base} is present. */
    record Source(String name, Optional<Path> base) {}

    static final String FROM_ENV = "fromEnv";
    static final String FROM_FILE = "fromFile";
    static final String HIDDEN = "(hidden)";

    private static final int MAX_BYTES = 256 * 1024;

    /** Replacing shorter values would garble messages and hide nothing. */
    private static final int MIN_REDACTED_LENGTH = 4;

    private final Map<String, String> environment;
    private final ProjectFiles files;
    private final Set<String> read =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    ExternalValues(Map<String, String> environment, ProjectFiles files) {
        this.files = files;
        this.environment = new HashMap<>(environment);
    }

    ProjectFiles files() {
        return files;
    }

    /** Notes the variables that a manifest's fields name, whether or not their values are needed yet. */
    void noteVariables(JsonNode value) {
        if (value instanceof POJONode holder
                && holder.getPojo() instanceof Source source
                && source.base().isEmpty()) {
            if (environment.containsKey(source.name())) {
                files.noteVariable(source.name());
            }
        }
        value.forEach(this::noteVariables);
    }

    static boolean occurIn(JsonNode value) {
        return value.isPojo() || value.valueStream().anyMatch(ExternalValues::occurIn);
    }

    /** Returns whether the value is that of an environment variable which is not set. */
    boolean isUnset(JsonNode value) {
        return value instanceof POJONode holder
                && holder.getPojo() instanceof Source source
                && source.base().isEmpty()
                && environment.getOrDefault(source.name(), "").isEmpty();
    }

    /** Returns a copy of the value with each source replaced by its text. */
    JsonNode resolve(JsonNode value) {
        if (value instanceof POJONode holder && holder.getPojo() instanceof Source source) {
            String text = source.base().map(base -> file(base, source.name())).orElseGet(() -> variable(source.name()));
            if (text.length() >= MIN_REDACTED_LENGTH) {
                read.add(text);
                read.add(CellFormatter.quoted(text));
            }
            return JsonNodeFactory.instance.stringNode(text);
        }
        if (value.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            value.forEach(each -> copy.add(resolve(each)));
            return copy;
        }
        if (value.isObject()) {
            ObjectNode copy = Json.object();
            value.forEachEntry((key, each) -> copy.set(key, resolve(each)));
            return copy;
        }
        return value;
    }

    /** Returns the message of a refusal, which may quote the request, without the values that were read. */
    String redacted(CliException refusal) {
        return redacted(String.valueOf(refusal.getMessage()));
    }

    /** Returns a text without the values that were read. */
    String redacted(String text) {
        String message = text;
        for (String value : read) {
            message = message.replace(value, HIDDEN);
        }
        return message;
    }

    private String variable(String name) {
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty()) {
            throw new CliException(
                    ExitCode.USAGE, "The environment variable %s has no value.".formatted(CellFormatter.quoted(name)));
        }
        return value;
    }

    private String file(Path manifest, String name) {
        try {
            return TextFile.withoutLoneLineBreak(files.read(manifest, manifest.resolveSibling(name), MAX_BYTES));
        } catch (InvalidPathException e) {
            throw new CliException(ExitCode.USAGE, "'%s' is not a path.".formatted(CellFormatter.quoted(name)));
        }
    }
}
