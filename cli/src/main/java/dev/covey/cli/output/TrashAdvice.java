package dev.covey.cli.output;

import dev.covey.model.ShellWords;
import java.util.Set;

/** Knows which deletions the trash can undo. Those need no confirmation, and say how to undo them. */
public final class TrashAdvice {
    private static final Set<String> KINDS = Set.of("user", "instance", "volume", "service", "job", "project");

    private TrashAdvice() {}

    /** Returns whether deleted resources of this kind go to the trash. */
    public static boolean keeps(String kind) {
        return KINDS.contains(kind);
    }

    /** Returns the command that undoes a deletion. */
    public static String restoreCommand(String kind, String name) {
        return "covey trash restore " + ShellWords.lastArgument(kind + "/" + CellFormatter.text(name));
    }

    /** Returns the sentences that follow a deletion. The title is the subject, such as "Service 'web'". */
    public static String deleted(String title, String kind, String name) {
        return "%s is in the trash. Undo this with: %s".formatted(title, restoreCommand(kind, name));
    }
}
