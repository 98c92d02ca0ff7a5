package dev.covey.cli.output;

import dev.covey.cli.api.Api;
import java.util.Locale;

/** Reads from an instance's status how far a change has come. */
public final class InstanceProgress {
    private InstanceProgress() {}

    /** Returns whether it should run, but has exited under its restart policy. */
    public static boolean hasExited(Api.Instance instance) {
        return instance.running()
                && state(instance).equals("stopped")
                && !instance.status().why().isEmpty();
    }

    /** Returns its state in lower case. */
    public static String state(Api.Instance instance) {
        return CellFormatter.text(instance.status().state()).toLowerCase(Locale.ROOT);
    }

    /** A status that names no generation counts as current. */
    private static boolean isCurrent(Api.Instance item, Api.Instance changed) {
        return item.status().applied().generationJson().asLong(Long.MAX_VALUE) >= changed.generation();
    }

    /** Returns whether its worker has applied a change, so that it is running or stopped as it should be. */
    public static boolean isSettled(Api.Instance item, Api.Instance changed) {
        String wanted = item.running() ? "running" : "stopped";
        boolean applying = state(item).equals("running")
                && !item.status().why().isEmpty()
                && item.status().hasApplied();
        return isCurrent(item, changed) && !applying && (state(item).equals(wanted) || hasExited(item));
    }

    /** Returns whether it has failed after a change, or no worker can apply that change now. */
    public static boolean isStuck(Api.Instance item, Api.Instance changed) {
        boolean nowhere = item.status().node().isEmpty() && !item.status().why().isEmpty();
        return state(item).equals("unreachable")
                || state(item).equals("blocked")
                || ((nowhere || state(item).equals("failed")) && isCurrent(item, changed));
    }
}
