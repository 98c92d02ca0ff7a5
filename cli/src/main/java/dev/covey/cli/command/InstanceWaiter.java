package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ShellWords;
import java.time.InstantSource;
import java.util.Locale;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Waits until a worker has applied a change to an instance, and prints the outcome. */
record InstanceWaiter(GlobalOptions options, WaitOptions waitOptions, InstantSource clock) {

    /** Follows the reason why a worker has not applied a change. */
    static final String SAVED = " The change is saved, and takes effect when the worker returns.";

    private static final String STATE = "/status/state";

    /** Waits until the instance is running or stopped, as its specification says, and prints it. */
    void finish(JsonNode changed) {
        finish(changed, _ -> true);
    }

    /** Like {@link #finish(JsonNode)}, and also waits for a condition. */
    void finish(JsonNode changed, Predicate<JsonNode> condition) {
        if (waitOptions.wait) {
            print(await(changed, condition));
        } else {
            options.output()
                    .done(
                            changed,
                            "The request for instance '%s' is accepted."
                                    .formatted(CellFormatter.text(changed.path("name"))));
        }
    }

    /** Returns the instance once it has settled and meets a condition; throws if it fails. */
    JsonNode await(JsonNode changed, Predicate<JsonNode> condition) {
        String name = CellFormatter.text(changed.path("name"));
        JsonNode now = waitOptions.awaitFirst(
                options,
                clock,
                "instances",
                item -> item.path("id").equals(changed.path("id"))
                        && (isStuck(item, changed) || (isSettled(item, changed) && condition.test(item))),
                "Timed out waiting for instance '%s'. See 'covey instance list'.".formatted(name));
        if (isStuck(now, changed)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Instance '%s' is %s. %s%s"
                            .formatted(
                                    name,
                                    state(now),
                                    CellFormatter.text(now.at("/status/why")),
                                    state(now).equals("unreachable") ? SAVED : ""));
        }
        return now;
    }

    /** Prints where and in which state the instance is, and what waits for a restart. */
    private void print(JsonNode instance) {
        String name = CellFormatter.text(instance.path("name"));
        String pending = afterRestart(instance).isEmpty()
                ? ""
                : " After restart: %s. Run 'covey instance restart %s'."
                        .formatted(afterRestart(instance), ShellWords.lastArgument(name));
        options.output()
                .done(
                        instance,
                        "Instance '%s' is %s on '%s'.%s"
                                .formatted(
                                        name,
                                        state(instance),
                                        CellFormatter.text(instance.at("/status/nodeName")),
                                        pending));
    }

    /** Returns the settings that take effect at the next start; empty for none. */
    static String afterRestart(JsonNode instance) {
        return CellFormatter.text(instance.at("/status/applied/afterRestart")).replace(",", ", ");
    }

    /** Returns whether it should run, but has exited under its restart policy. */
    static boolean hasExited(JsonNode instance) {
        return instance.path("running").asBoolean(false)
                && state(instance).equals("stopped")
                && !instance.at("/status/why").asString("").isEmpty();
    }

    static String state(JsonNode instance) {
        return CellFormatter.text(instance.at(STATE)).toLowerCase(Locale.ROOT);
    }

    /** A status that names no generation counts as current. */
    private static boolean isCurrent(JsonNode item, JsonNode changed) {
        return item.at("/status/applied/generation").asLong(Long.MAX_VALUE)
                >= changed.path("generation").asLong(0);
    }

    private static boolean isSettled(JsonNode item, JsonNode changed) {
        String wanted = item.path("running").asBoolean(false) ? "running" : "stopped";
        boolean applying = state(item).equals("running")
                && !item.at("/status/why").asString("").isEmpty()
                && !item.at("/status/applied").isMissingNode();
        return isCurrent(item, changed) && !applying && (state(item).equals(wanted) || hasExited(item));
    }

    private static boolean isStuck(JsonNode item, JsonNode changed) {
        boolean nowhere = item.at("/status/node").asString("").isEmpty()
                && !item.at("/status/why").asString("").isEmpty();
        return state(item).equals("unreachable")
                || state(item).equals("blocked")
                || ((nowhere || state(item).equals("failed")) && isCurrent(item, changed));
    }
}
