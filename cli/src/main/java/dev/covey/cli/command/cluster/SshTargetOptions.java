package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.ProblemDetails;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.UserTerminal;
import dev.covey.cli.json.JsonView;
import dev.covey.cli.output.CellFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command-line options for a server to install over SSH. */
public final class SshTargetOptions {

    private static final Pattern FORM = Pattern.compile(
            "(?:([^@\\s]{1,32})@)?(\\[[^\\]]+]|[^:\\s]+|(?:\\p{XDigit}*:){2}[\\p{XDigit}:.]*+)(?::([0-9]{1,5}))?");

    @Parameters(paramLabel = "[USER@]HOST[:PORT]", description = "SSH address of the server.")
    String target = "";

    @Option(names = "--zone", paramLabel = "ZONE", description = "The node's zone (failure domain).")
    @Nullable
    String zone;

    @Mixin
    SshLoginOptions login = new SshLoginOptions();

    @ApiField("server.hostKey")
    @Option(
            names = "--host-key",
            paramLabel = "SHA256:…",
            description =
                    "Fingerprint of one of the server's SSH host keys. Without it, you must confirm an unknown key in a"
                            + " terminal.")
    @Nullable
    String hostKey;

    private Api.ConnectNodeRequest.Server server() {
        Matcher matcher = FORM.matcher(target);
        if (!matcher.matches()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'%s' is not of the form [USER@]HOST[:PORT].".formatted(CellFormatter.quoted(target)));
        }
        String port = matcher.group(3);
        Api.ConnectNodeRequest.Server server = new Api.ConnectNodeRequest.Server()
                .host(matcher.group(2).replaceAll("[\\[\\]]", ""))
                .port(port == null ? null : Integer.valueOf(port))
                .user(matcher.group(1))
                .hostKey(hostKey);
        login.addTo(server, target);
        return server;
    }

    /**
     * Posts a request with the server's details. Asks the user to confirm an unknown host key, or fails without a
     * terminal.
     */
    public ApiReply send(ApiClient client, String path, JsonView fields) {
        Api.ConnectNodeRequest body =
                Api.ConnectNodeRequest.of(fields).zone(zone).server(server());
        try {
            return client.post(path, body);
        } catch (CliException exception) {
            if (!exception.code().equals("host_key_unconfirmed")) {
                throw exception;
            }
            body.server()
                    .hostKey(confirmed(new ProblemDetails(exception.problem().orElseThrow())));
            return client.post(path, body);
        }
    }

    private String confirmed(ProblemDetails presented) {
        String key = presented.hostKey();
        String advice =
                "%1$s presents the %2$s host key %3$s. Compare it with the server's own ('ssh-keygen -lf /etc/ssh/ssh_host_%2$s_key.pub' there)"
                        .formatted(target, presented.hostKeyType(), key);
        String answer = UserTerminal.find()
                .map(c -> c.readLine("%s. Trust it? [y/N] ", advice))
                .orElse("");
        if (answer.strip().equalsIgnoreCase("y")) {
            return key;
        }
        throw new CliException(
                ExitCode.CONFLICT, "The host key is not known yet. %s, then add --host-key %s".formatted(advice, key));
    }
}
