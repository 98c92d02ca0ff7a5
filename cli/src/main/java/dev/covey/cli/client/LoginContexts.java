package dev.covey.cli.client;

import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The server and token that {@code covey login} saves, in a file that only its owner can read. */
public final class LoginContexts {

    private record Saved(String server, String token, String caFile) {}

    private final Path directory;

    /** Keeps contexts in a directory, normally {@code ~/.config/covey}. */
    public LoginContexts(Path directory) {
        this.directory = directory;
    }

    /** Returns the store of the current user. */
    public static LoginContexts ofUser() {
        String config = System.getenv("XDG_CONFIG_HOME");
        Path base =
                config == null
                        ? Path.of(System.getProperty("user.home"), ".config")
                        : Path.of(config);
        return new LoginContexts(base.resolve("covey"));
    }

    /** Returns the saved target, if any. */
    public Optional<ApiTarget> current() {
        try {
            byte[] saved = Files.readAllBytes(directory.resolve("context.json"));
            return Optional.of(ApiTarget.read(Json.readTree(saved)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Saves a target and the CA certificates to trust for it. */
    public void save(String server, String token, String authorities) throws IOException {
        DurableFiles.createPrivateDirectories(directory);
        Path ca = directory.resolve("authorities.crt");
        DurableFiles.write(ca, Json.utf8(authorities));
        Saved saved = new Saved(server, token, authorities.isEmpty() ? "" : ca.toString());
        DurableFiles.write(directory.resolve("context.json"), Json.bytes(saved));
    }

    /** Deletes the saved target. */
    public void clear() throws IOException {
        DurableFiles.delete(directory.resolve("context.json"));
    }
}
