package dev.covey.cli.command;

import dev.covey.cli.client.RequestHistory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The state that all commands of one command line share. The root command holds it. */
public abstract class CommandLineState {

    private Optional<StatusReport.Source> statusSource = Optional.empty();
    private final RequestHistory history = new RequestHistory();

    /** Returns the history of the command line that a command belongs to. */
    public static RequestHistory historyOf(@Nullable CommandSpec command) {
        return command != null && command.root().userObject() instanceof CommandLineState root
                ? root.history
                : new RequestHistory();
    }

    /** Lets the status commands use the node on this machine; otherwise they only call the API. */
    public void statusFrom(StatusReport.Source source) {
        statusSource = Optional.of(source);
    }

    Optional<StatusReport.Source> statusSource() {
        return statusSource;
    }
}
