package dev.covey.pki.identity;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.x509.PemCodec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the files of the directory {@code pki}, and names the one that is damaged. Blocks. */
final class IdentityFile {

    private static final String REMEDY =
            "Restore it from a copy of this data directory. Otherwise remove this node, move the directory aside, keep it for the volumes in it, and run 'covey join' again, or 'covey backup restore' on the only master.";

    private IdentityFile() {}

    /** Returns the content of a file; empty if there is no such file. */
    static <T> Optional<T> read(Path file, Function<String, T> parser) {
        return SecretFile.readText(file, PemCodec.MAX_LENGTH).map(text -> parsed(file, () -> parser.apply(text)));
    }

    /** Like {@link #read}, for a file that the node can do without. A damaged one counts as missing. */
    static <T> Optional<T> readIfIntact(Path file, Function<String, T> parser) {
        Optional<String> text = SecretFile.readText(file, PemCodec.MAX_LENGTH);
        try {
            return text.map(parser);
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** Blames a file for a failure of what is made of its content. */
    static <T> T parsed(Path file, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (ProblemException e) {
            throw new ProblemException(
                    new Problem.Failed(e.problem().code(), "%s is damaged. %s".formatted(file, REMEDY)));
        }
    }

    static ProblemException missing(String code, Path file) {
        return new ProblemException(new Problem.Failed(code, "%s is missing. %s".formatted(file, REMEDY)));
    }
}
