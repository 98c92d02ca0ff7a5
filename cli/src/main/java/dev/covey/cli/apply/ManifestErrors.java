package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.NearestName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects the errors of all manifests, so that one run reports them together. */
final class ManifestErrors {

    private static final int MAX_SHOWN = 50;

    private final List<String> shown = new ArrayList<>();
    private int count;
    private ExitCode exit = ExitCode.USAGE;

    /** Returns the sentence that follows "there is no such name". */
    static String suggestion(String typed, Collection<String> valid, String otherwise) {
        return NearestName.of(typed, valid).map("Did you mean '%s'?"::formatted).orElse(otherwise);
    }

    void add(String place, String message) {
        add(place, message, ExitCode.USAGE);
    }

    /** Adds an error. The first one decides the exit code. */
    void add(String place, String message, ExitCode code) {
        if (count++ == 0) {
            exit = code;
        }
        if (shown.size() < MAX_SHOWN) {
            shown.add(CellFormatter.safe(place + ": " + message).replace('\n', '?'));
        }
    }

    int count() {
        return count;
    }

    /** Reports the errors, if there are any, and ends the command. */
    void requireNone(OutputPrinter output) {
        if (count == 1) {
            throw new CliException(exit, shown.getFirst() + " Nothing was changed.");
        }
        if (count > 1) {
            shown.forEach(output::note);
            throw new CliException(exit, "Found %d errors. Nothing was changed.".formatted(count));
        }
    }
}
