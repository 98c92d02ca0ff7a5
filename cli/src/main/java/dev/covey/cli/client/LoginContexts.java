package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The server and token that {@code covey login} saves, in a file that only its owner can read. */
public final class LoginContexts {

    private record Saved(String server, String token, String caFile, List<String> nodes) {}

    private final Path directory;

    /** Keeps contexts in a directory, normally {@code ~/.config/covey}. */
    public LoginContexts(Path directory) {
        this.directory = directory;
    }

    /** Returns the store of the current user. */
    public static LoginContexts ofUser() {
        String config = System.getenv("XDG_CONFIG_HOME");
        Path base = config == null ? Path.of(System.getProperty("user.home"), ".config") : Path.of(config);
        return new LoginContexts(base.resolve("covey"));
    }

    /** Returns the saved target, if any. */
    public Optional<ApiTarget> current() {
        return saved().map(ApiTarget::read);
    }

    private Optional<JsonNode> saved() {
        try {
            return Optional.of(Json.readTree(Files.readAllBytes(directory.resolve("context.json"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the locator for a target. The saved login follows its masters when they move. */
    public MasterLocator locator(ApiTarget target) {
        return saved().filter(saved -> ApiTarget.read(saved).equals(target))
                .map(saved -> saved.path("nodes")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList())
                .map(nodes -> new MasterLocator(nodes, this::follow))
                .orElse(MasterLocator.NONE);
    }

    private void follow(ApiTarget moved) {
        try {
            save(moved);
        } catch (IOException e) {
            // The next command looks for the masters again.
        }
    }

    /**
     * Saves a target. With the cluster's CA, it also asks the master for the current CAs and for the nodes that can say
     * where the masters are.
     */
    public void save(ApiTarget target) throws IOException {
        String authorities = target.caFile().isEmpty()
                ? ""
                : Files.readString(target.caFile().get());
        List<String> nodes = new ArrayList<>();
        try {
            if (!authorities.isEmpty()) {
                Api.ClusterAddresses found =
                        Api.ClusterAddresses.of(new ApiClient(target).get(ApiClient.CLUSTERS + "/self/discovery"));
                nodes.addAll(MasterLocator.urls(found.mastersJson()));
                nodes.addAll(MasterLocator.urls(found.nodesJson()));
                authorities = found.authoritiesJson().asString(authorities);
            }
        } catch (CliException e) {
            // The login works without them for as long as its server is a node.
        }
        save(target.server(), target.token(), authorities, nodes);
    }

    private void save(String server, String token, String authorities, List<String> nodes) throws IOException {
        DurableFiles.createPrivateDirectories(directory);
        Path ca = directory.resolve("authorities.crt");
        DurableFiles.write(ca, Json.utf8(authorities));
        Saved saved = new Saved(server, token, authorities.isEmpty() ? "" : ca.toString(), nodes);
        DurableFiles.write(directory.resolve("context.json"), Json.bytes(saved));
    }

    /** Deletes the saved target. */
    public void clear() throws IOException {
        DurableFiles.delete(directory.resolve("context.json"));
    }
}
