package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.json.JsonSource;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.InstanceProgress;
import dev.covey.model.ShellWords;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Predicate;

/** Waits until a worker has applied a change to an instance, and prints the outcome. */
public record InstanceWaiter(GlobalOptions options, WaitOptions waitOptions, InstantSource clock) {

    /** Follows the reason why a worker has not applied a change. */
    static final String SAVED = " The change is saved, and takes effect when the worker returns.";

    /** Waits until the instance is running or stopped, as its specification says, and prints it. */
    void finish(JsonSource changed) {
        finish(changed, _ -> true);
    }

    /** Like {@link #finish(JsonSource)}, and also waits for a condition. */
    void finish(JsonSource written, Predicate<Api.Instance> condition) {
        Api.Instance changed = Api.Instance.of(written);
        if (waitOptions.wait) {
            print(await(changed, condition));
        } else {
            options.output()
                    .done(
                            changed,
                            "The request for instance '%s' is accepted.".formatted(CellFormatter.text(changed.name())));
        }
    }

    /** Returns the instance once it has settled and meets a condition; throws if it fails. */
    public Api.Instance await(JsonSource written, Predicate<Api.Instance> condition) {
        Api.Instance changed = Api.Instance.of(written);
        String name = CellFormatter.text(changed.name());
        Api.Instance now = waitOptions
                .waiter(options, clock)
                .until(
                        () -> Optional.of(Api.Instance.of(
                                        options.client().get(ApiRequests.of("instances", changed.id()))))
                                .filter(item -> InstanceProgress.isStuck(item, changed)
                                        || (InstanceProgress.isSettled(item, changed) && condition.test(item))),
                        "Timed out waiting for instance '%s'. See 'covey instance list'.".formatted(name));
        if (InstanceProgress.isStuck(now, changed)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Instance '%s' is %s. %s%s"
                            .formatted(
                                    name,
                                    InstanceProgress.state(now),
                                    CellFormatter.text(now.status().why()),
                                    InstanceProgress.state(now).equals("unreachable") ? SAVED : ""));
        }
        return now;
    }

    /** Prints where and in which state the instance is, and what waits for a restart. */
    private void print(Api.Instance instance) {
        String name = CellFormatter.text(instance.name());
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
                                        InstanceProgress.state(instance),
                                        CellFormatter.text(instance.status().nodeName()),
                                        pending));
        if (instance.guest().protect() && InstanceProgress.state(instance).equals("running")) {
            options.output()
                    .note("If its worker were lost now: "
                            + CellFormatter.text(instance.guest().protection().summary()));
        }
    }

    /** Returns the settings that take effect at the next start; empty for none. */
    static String afterRestart(Api.Instance instance) {
        return CellFormatter.text(instance.status().applied().afterRestart()).replace(",", ", ");
    }
}
