package dev.covey.cli.output;

import dev.covey.cli.api.Api;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Picks the stages and log lines that are new in each state of one operation. For one thread. */
public final class OperationLog {
    private final Set<String> begun = new HashSet<>();
    private List<String> logged;

    /** Starts after the lines that the operation has already, which are those of earlier attempts. */
    public OperationLog(Api.Operation.Status start) {
        logged = CellFormatter.texts(start.log());
    }

    /** Returns whether the operation has ended, in whichever way. */
    public static boolean hasEnded(Api.Operation.Status status) {
        return Set.of("Succeeded", "Failed", "Cancelled").contains(status.state());
    }

    /** Returns the new stages, and the new log lines with an indent. The result is left out. */
    public List<String> news(Api.Operation.Status status) {
        List<String> news = new ArrayList<>();
        for (Api.Operation.Status.Stage stage : status.stages()) {
            String name = CellFormatter.text(stage.name());
            if (!stage.state().equals("Pending") && begun.add(name)) {
                news.add(name);
            }
        }
        String outcome = CellFormatter.text(status.result());
        List<String> log = CellFormatter.texts(status.log());
        log.stream().skip(known(log)).filter(line -> !line.equals(outcome)).forEach(line -> news.add("  " + line));
        logged = log;
        return news;
    }

    /** Returns how many leading lines were already returned. Masters keep only the tail of the log. */
    private int known(List<String> log) {
        int many = Math.min(logged.size(), log.size());
        while (!logged.subList(logged.size() - many, logged.size()).equals(log.subList(0, many))) {
            many--;
        }
        return many;
    }
}
