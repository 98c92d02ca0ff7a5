package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigWriteRequest;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads and writes one configuration file through the API. */
record ConfigFileClient(ApiClient client, String path) {
    static final String FILES = ApiRequests.of("config-files");

    static ConfigFileClient of(GlobalOptions options, String argument) {
        return new ConfigFileClient(options.client(), relative(argument));
    }

    /** Accepts paths as they appear in the mount, and with leading or trailing slashes. */
    static String relative(String argument) {
        return argument.replaceAll("^" + ConfigPaths.MOUNT_POINT + "(/|$)|^/|/$", "");
    }

    JsonNode list() {
        return get("", "");
    }

    JsonNode history() {
        return get("/history", "");
    }

    /** Returns the given version, or the current one for null. */
    JsonNode read(@Nullable Object version) {
        return get("/content", version == null ? "" : "&version=" + version);
    }

    /** Returns the current version, or an empty object if the file does not exist. */
    JsonNode readIfExists() {
        try {
            return read(null);
        } catch (CliException e) {
            if (e.exit() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Json.object();
        }
    }

    private JsonNode get(String part, String parameters) {
        return client.get(FILES + part + ApiRequests.query("path", path) + parameters)
                .json();
    }

    void write(String action, @Nullable Object... fields) {
        client.post(
                FILES + ":write", ApiRequests.body(fields).put("action", action).put("path", path));
    }

    static byte[] content(JsonNode file) {
        return Base64.getDecoder().decode(file.path("content").asString(""));
    }

    /** Reads a local file, or standard input for {@code -}, and returns it in base64. */
    static String encode(Path file) {
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            return Base64.getEncoder()
                    .encodeToString(ConfigWriteRequest.checkSize(in.readNBytes(ConfigEntry.MAX_FILE_BYTES + 1)));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE, "Cannot read the file '%s'.".formatted(CellFormatter.quoted(file.toString())));
        }
    }
}
