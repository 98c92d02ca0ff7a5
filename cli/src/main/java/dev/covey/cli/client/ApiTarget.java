package dev.covey.cli.client;

import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The master that a command talks to, with its credentials and CA.
 *
 * @param server base URL, such as {@code https://10.0.0.1:8443}
 * @param token bearer token; empty for none
 * @param caFile PEM file of the cluster's authorities; absent to trust what the machine trusts
 * @param socket Unix socket of a master on this machine, which is tried before {@code server}
 * @param tokenFile in which a master on this machine has published the token
 */
public record ApiTarget(
        String server, String token, Optional<Path> caFile, Optional<Path> socket, Optional<Path> tokenFile) {
    private static final Path ROOTS_DIRECTORY = Path.of("/var/lib/covey");
    private static final Pattern SERVER =
            Pattern.compile("https://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:.]+])(:[0-9]{1,5})?/?");

    /** Rejects a malformed token without echoing it. */
    public ApiTarget {
        if (!token.matches("[!-~]{0,500}")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "The token is too long or has characters other than letters, digits and punctuation."
                            + " Copy it as 'covey token create' showed it.");
        }
    }

    /** A master with a token that stays the same. */
    public ApiTarget(String server, String token, Optional<Path> caFile, Optional<Path> socket) {
        this(server, token, caFile, socket, Optional.empty());
    }

    /** A master that is reached over TLS only. */
    public ApiTarget(String server, String token, Optional<Path> caFile) {
        this(server, token, caFile, Optional.empty());
    }

    /** Returns it with its present token. A master on this machine publishes a new one each time it starts. */
    ApiTarget refreshed() {
        return tokenFile.flatMap(ApiTarget::published).orElse(this);
    }

    /** Returns the same credentials for another node of the cluster. */
    ApiTarget at(String other) {
        return new ApiTarget(other, token, caFile);
    }

    /** The server's host name or address; an IPv6 address keeps its brackets. */
    String host() {
        return parse(server).group(1);
    }

    int port() {
        return port(parse(server));
    }

    private static int port(Matcher url) {
        return url.group(2) == null ? 443 : Integer.parseInt(url.group(2).substring(1));
    }

    /** Values from options and environment variables; null where not set. */
    public record Overrides(
            @Nullable String server, @Nullable String token, Path dataDirectory) {}

    /** Finds the target: options and environment first, then the node on this machine, then the current context. */
    public static ApiTarget find(Overrides overrides, LoginContexts contexts) {
        Optional<ApiTarget> local = local(overrides.dataDirectory());
        Optional<ApiTarget> context = contexts.current();
        if (overrides.server() != null) {
            String server = base(overrides.server());
            Optional<ApiTarget> known = local.or(() -> context).filter(t -> t.server.equals(server));
            String token = overrides.token() != null
                    ? overrides.token()
                    : known.map(ApiTarget::token).orElse("");
            return new ApiTarget(server, token, known.or(() -> local).flatMap(ApiTarget::caFile));
        }
        ApiTarget found = local.or(() -> context).orElseThrow(() -> noTargetError(overrides.dataDirectory()));
        return overrides.token() == null
                ? found
                : new ApiTarget(found.server, overrides.token(), found.caFile, found.socket);
    }

    /** Normalizes a user-supplied address to a base URL without a trailing slash. */
    public static String base(String server) {
        String url = parse(server).group();
        return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
    }

    private static Matcher parse(String server) {
        Matcher url = SERVER.matcher(server.contains("://") ? server : "https://" + server);
        if (server.length() > 300 || !url.matches() || port(url) > 65_535) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--server must be an address such as https://10.0.0.1:8443, not '%s'."
                            .formatted(CellFormatter.quoted(server)));
        }
        return url;
    }

    /** The master that runs from a data directory, if this user may read its token. */
    public static Optional<ApiTarget> local(Path dataDirectory) {
        return published(dataDirectory.resolve("run").resolve("local.json"));
    }

    private static Optional<ApiTarget> published(Path file) {
        try {
            ApiTarget saved = read(Json.readTree(Files.readAllBytes(file)));
            Optional<Path> socket = Optional.of(file.resolveSibling("api.sock"));
            return Optional.of(new ApiTarget(saved.server, saved.token, saved.caFile, socket, Optional.of(file)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads field by field, because record binding would add tens of milliseconds to every command. */
    static ApiTarget read(JsonNode saved) {
        String ca = saved.path("caFile").asString("");
        return new ApiTarget(
                saved.path("server").asString(""),
                saved.path("token").asString(""),
                Optional.of(ca).filter(Predicate.not(String::isEmpty)).map(Path::of));
    }

    private static CliException noTargetError(Path dataDirectory) {
        Path notice = dataDirectory.resolve("cluster-deleted");
        if (Files.exists(notice)) {
            return new CliException(
                    ExitCode.UNAVAILABLE,
                    "This machine's cluster was deleted. %s says how to restore it.".formatted(notice));
        }
        for (String marker : List.of("removed", "left-outside")) {
            if (Files.exists(dataDirectory.resolve(marker))) {
                return new CliException(
                        ExitCode.UNAVAILABLE,
                        "This node was removed from its cluster. %s says what to do."
                                .formatted(dataDirectory.resolve(marker)));
            }
        }
        if (Files.exists(dataDirectory.resolve("node.json"))) {
            return new CliException(
                    ExitCode.UNAVAILABLE,
                    "This node is not a master or is not running. Run the command on a master, or use"
                            + " 'covey login'. 'covey status' and 'covey doctor' work here.");
        }
        if (Files.exists(ROOTS_DIRECTORY) && !Files.isReadable(ROOTS_DIRECTORY)) {
            return new CliException(
                    ExitCode.UNAVAILABLE,
                    "This machine's node belongs to root. Run the command with sudo, or use 'covey login'.");
        }
        return new CliException(
                ExitCode.UNAVAILABLE,
                "No master runs from this data directory, and no context is set. Start one with 'covey"
                        + " up', or give --server and --token, or use 'covey login'.");
    }
}
