package dev.covey.cli.command.cluster.files;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigWriteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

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

    ApiReply list() {
        return get("", "");
    }

    ApiReply history() {
        return get("/history", "");
    }

    /** Returns the given version, or the current one for null. */
    Api.ConfigContent read(@Nullable Object version) {
        return Api.ConfigContent.of(get("/content", version == null ? "" : "&version=" + version));
    }

    /** Returns the current version, or an empty object if the file does not exist. */
    Api.ConfigContent readIfExists() {
        try {
            return read(null);
        } catch (CliException e) {
            if (e.exit() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return new Api.ConfigContent();
        }
    }

    private ApiReply get(String part, String parameters) {
        return client.get(FILES + part + ApiRequests.query("path", path) + parameters);
    }

    void write(String action, Api.ConfigWriteRequest body) {
        client.post(FILES + ":write", body.action(action).path(path));
    }

    static byte[] content(Api.ConfigContent file) {
        return Base64.getDecoder().decode(file.content());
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
