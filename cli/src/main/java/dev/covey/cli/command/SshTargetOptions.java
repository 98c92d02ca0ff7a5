package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Command-line options for a server to install over SSH. */
final class SshTargetOptions {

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
            description = "Fingerprint of the server's SSH host key. Without it, you must confirm an unknown key in a"
                    + " terminal.")
    @Nullable
    String hostKey;

    private ObjectNode server() {
        Matcher matcher = FORM.matcher(target);
        if (!matcher.matches()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'%s' is not of the form [USER@]HOST[:PORT].".formatted(CellFormatter.quoted(target)));
        }
        String port = matcher.group(3);
        ObjectNode server = ApiRequests.body(
                "host",
                matcher.group(2).replaceAll("[\\[\\]]", ""),
                "port",
                port == null ? null : Integer.valueOf(port),
                "user",
                matcher.group(1),
                "hostKey",
                hostKey);
        login.addTo(server, target);
        return server;
    }

    /**
     * Posts a request with the server's details. Asks the user to confirm an unknown host key, or fails without a
     * terminal.
     */
    JsonNode send(ApiClient client, String path, ObjectNode fields) {
        ObjectNode body = fields.deepCopy();
        if (zone != null) {
            body.put("zone", zone);
        }
        body.set("server", server());
        try {
            return client.post(path, body).json();
        } catch (CliException exception) {
            if (!exception.code().equals("host_key_unconfirmed")) {
                throw exception;
            }
            String key =
                    exception.problem().map(p -> p.path("hostKey").asString("")).orElse("");
            ((ObjectNode) body.path("server")).put("hostKey", confirmed(key));
            return client.post(path, body).json();
        }
    }

    private String confirmed(String key) {
        String answer = UserTerminal.find()
                .map(c -> c.readLine("%s presents the host key %s. Trust it? [y/N] ", target, key))
                .orElse("");
        if (answer.strip().equalsIgnoreCase("y")) {
            return key;
        }
        throw new CliException(
                ExitCode.CONFLICT,
                "The host key of %s is not known yet; the server shows %s.".formatted(target, key)
                        + " Compare it with the server's own ('ssh-keygen -lf"
                        + " /etc/ssh/ssh_host_ed25519_key.pub' there), then add --host-key "
                        + key);
    }
}
