package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.command.WriteHook;
import dev.covey.cli.output.CellFormatter;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Waits until a volume's worker, if it has one, has applied a write; throws if that fails. */
public final class VolumeWaiter implements WriteHook {

    private final InstantSource clock;

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    public VolumeWaiter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void finish(GlobalOptions options, JsonNode answer, String sentence) {
        Api.Volume written = Api.Volume.of(answer);
        boolean waits = waitOptions.wait && !written.status().node().isEmpty();
        options.output().done(waits ? await(options, written) : written, sentence);
    }

    private Api.Volume await(GlobalOptions options, Api.Volume changed) {
        Api.Volume now = waitOptions
                .waiter(options, clock)
                .until(
                        () -> Optional.of(Api.Volume.of(options.client().get(ApiRequests.of("volumes", changed.id()))))
                                .filter(item -> state(item).equals("Unreachable")
                                        || (!state(item).equals("Pending")
                                                && item.status().generation() >= changed.generation())),
                        "Timed out waiting for the volume. See 'covey volume list'.");
        if (!List.of("Ready", "Degraded").contains(state(now))) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Volume '%s' is not ready. %s%s"
                            .formatted(
                                    CellFormatter.text(now.name()),
                                    CellFormatter.text(now.status().why()),
                                    state(now).equals("Unreachable") ? InstanceWaiter.SAVED : ""));
        }
        return now;
    }

    private static String state(Api.Volume volume) {
        return volume.status().state();
    }
}
