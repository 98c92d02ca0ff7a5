package dev.covey.cli.command.cluster.administrators;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.LoginContexts;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements {@code covey login} and {@code covey logout}. */
public final class LoginCommands {

    private LoginCommands() {}

    public static void login(GlobalOptions options, @Nullable Path authorities) {
        if (options.server == null || options.token == null) {
            throw new CliException(ExitCode.USAGE, "Logging in requires --server URL and --token T (or COVEY_TOKEN).");
        }
        try {
            String server = ApiTarget.base(options.server);
            ApiTarget target = new ApiTarget(server, options.token, Optional.ofNullable(authorities));
            new ApiClient(target).get("/v1/session");
            LoginContexts.ofUser().save(target);
            options.output().done(Json.object().put("server", server), "Logged in to " + server + ".");
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot save the login: " + e.getMessage());
        }
    }

    public static void logout(GlobalOptions options) {
        try {
            LoginContexts.ofUser().clear();
            options.output().deleted("context", "Forgotten.");
        } catch (IOException e) {
            throw new CliException(ExitCode.FAILED, "Cannot delete the saved login: " + e.getMessage());
        }
    }
}
