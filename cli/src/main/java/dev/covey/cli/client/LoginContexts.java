package dev.covey.cli.client;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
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
        var owner =
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
        if (!Files.exists(directory)) {
            Files.createDirectories(directory.getParent());
            Files.createDirectory(directory, owner);
        }
        Path ca = directory.resolve("authorities.crt");
        write(ca, Json.utf8(authorities));
        Saved saved = new Saved(server, token, authorities.isEmpty() ? "" : ca.toString());
        write(directory.resolve("context.json"), Json.bytes(saved));
    }

    /** Deletes the saved target. */
    public void clear() throws IOException {
        Files.deleteIfExists(directory.resolve("context.json"));
    }

    private void write(Path file, byte[] content) throws IOException {
        Path fresh =
                Files.createTempFile(
                        directory,
                        ".new",
                        "",
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
        Files.write(fresh, content);
        Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
