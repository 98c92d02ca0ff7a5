package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.time.InstantSource;
import java.util.List;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Waits until a volume's worker, if it has one, has applied a write; throws if that fails. */
final class VolumeWaiter implements WriteHook {

    private final InstantSource clock;

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    VolumeWaiter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void finish(GlobalOptions options, JsonNode written, String sentence) {
        boolean waits =
                waitOptions.wait && !written.at("/status/node").asString("").isEmpty();
        options.output().done(waits ? await(options, written) : written, sentence);
    }

    private JsonNode await(GlobalOptions options, JsonNode changed) {
        JsonNode now = waitOptions.awaitFirst(
                options,
                clock,
                "volumes",
                item -> item.path("id").equals(changed.path("id"))
                        && (state(item).equals("Unreachable")
                                || (!state(item).equals("Pending")
                                        && item.at("/status/generation").asLong(0)
                                                >= changed.path("generation").asLong(0))),
                "Timed out waiting for the volume. See 'covey volume list'.");
        if (!List.of("Ready", "Degraded").contains(state(now))) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Volume '%s' is not ready. %s%s"
                            .formatted(
                                    CellFormatter.text(now.path("name")),
                                    CellFormatter.text(now.at("/status/why")),
                                    state(now).equals("Unreachable") ? InstanceWaiter.SAVED : ""));
        }
        return now;
    }

    private static String state(JsonNode volume) {
        return volume.at("/status/state").asString("");
    }
}
