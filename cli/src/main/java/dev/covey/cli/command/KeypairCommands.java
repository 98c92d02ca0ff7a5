package dev.covey.cli.command;

import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey keypair} commands. */
@Command(name = "keypair", description = "Manages SSH keys for instances.")
public final class KeypairCommands {

    private static final String ALL = "keypairs";

    @Command(name = "list", description = "Lists keypairs.")
    void list(@Mixin Connection connection) {
        Table table = new Table(Column.at("NAME", "/name"), Column.at("PUBLIC KEY", "/publicKey"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no keypairs.");
    }

    @Command(name = "create", description = "Uploads an SSH public key.")
    void create(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--public-key",
                            paramLabel = "FILE",
                            defaultValue = "${sys:user.home}/.ssh/id_ed25519.pub",
                            description = "Public key file (default: ${DEFAULT-VALUE}).")
                    Path file) {
        var body = Api.body("name", name, "publicKey", TextFile.read(file).strip());
        connection
                .output()
                .done(
                        connection.client().post(Api.of(ALL), body).json(),
                        "Added keypair '" + name + "'.");
    }

    @Command(name = "delete", description = "Deletes an unused keypair.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "KEYPAIR", description = "The keypair's name or id.")
                    String name) {
        confirm.ask("Delete keypair '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Keypair '" + name + "' deleted.");
    }
}
