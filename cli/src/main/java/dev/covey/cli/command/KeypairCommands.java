package dev.covey.cli.command;

import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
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
    void list(@Mixin GlobalOptions options) {
        TextTable table = new TextTable(TableColumn.at("NAME", "/name"), TableColumn.at("PUBLIC KEY", "/publicKey"));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no keypairs.");
    }

    @Command(name = "create", description = "Uploads an SSH public key.")
    void create(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--public-key",
                            paramLabel = "FILE",
                            defaultValue = "${sys:user.home}/.ssh/id_ed25519.pub",
                            description = "Public key file (default: ${DEFAULT-VALUE}).")
                    Path file) {
        var body =
                ApiRequests.body("name", name, "publicKey", TextFile.read(file).strip());
        options.output().done(options.client().post(ApiRequests.of(ALL), body).json(), "Added keypair '" + name + "'.");
    }

    @Command(name = "delete", description = "Deletes an unused keypair.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "KEYPAIR", description = "The keypair's name or id.") String name) {
        confirm.ask("Delete keypair '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Keypair '" + name + "' deleted.");
    }
}
