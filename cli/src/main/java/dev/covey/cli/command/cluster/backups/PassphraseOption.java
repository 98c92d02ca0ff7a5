package dev.covey.cli.command.cluster.backups;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.SecretSource;
import dev.covey.cli.command.UserTerminal;
import java.io.Console;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that supplies the backup passphrase. */
public final class PassphraseOption {

    private static final String VARIABLE = "COVEY_BACKUP_PASSPHRASE";

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "File that contains the backup passphrase, or - for standard input."
                    + " Alternatively, set "
                    + VARIABLE
                    + ".")
    @Nullable
    Path file;

    /** The passphrase, if one is given. */
    Optional<String> given() {
        return SecretSource.read(file, VARIABLE);
    }

    /** Returns the passphrase, prompting for it on a terminal if necessary. */
    public String need() {
        return given().orElseGet(PassphraseOption::asked);
    }

    private static String asked() {
        Console console = UserTerminal.find()
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "A passphrase is required. Give --passphrase-file or set " + VARIABLE + "."));
        char[] typed = console.readPassword("Backup passphrase: ");
        return typed == null ? "" : new String(typed);
    }
}
