package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/**
 * Waits until the workloads that a drain moves have left the node. Pinned instances and containers of class keep stay.
 */
final class DrainWaiter implements WriteHook {
    private static final String NODES = "nodes";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final InstantSource clock;

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    DrainWaiter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void finish(GlobalOptions options, JsonNode node, String sentence) {
        Instant end = clock.instant().plus(ApiRequests.parseDuration(waitOptions.timeout));
        String name = CellFormatter.text(node.path("name"));
        String shown = "";
        for (String left = leaving(options, node); !left.isEmpty(); left = leaving(options, node)) {
            String pending = "Node '%s' is out of service, but still has: %s.".formatted(name, left);
            if (!waitOptions.wait) {
                options.output().done(node, pending);
                return;
            }
            requireProgress(options, node, pending);
            if (!clock.instant().isBefore(end)) {
                throw new CliException(ExitCode.UNKNOWN, pending + " The drain goes on. See 'covey operation list'.");
            }
            if (!left.equals(shown)) {
                shown = left;
                options.output().note("Waiting for these to leave: %s.".formatted(left));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        options.output().done(node, sentence);
    }

    /** Describes what has yet to leave; empty if nothing has. */
    private static String leaving(GlobalOptions options, JsonNode node) {
        return options.client()
                .list(ApiRequests.of(NODES, node.path("id").asString("")) + "/workloads")
                .path("items")
                .valueStream()
                .filter(workload -> !workload.path("leaving").isEmpty())
                .map(workload -> "%s '%s'"
                        .formatted(
                                CellFormatter.text(workload.path("kind")).toLowerCase(Locale.ROOT),
                                String.join("', '", CellFormatter.texts(workload.path("leaving")))))
                .collect(Collectors.joining("; "));
    }

    /** Throws if nothing can move, so that a script does not wait for its timeout. */
    private static void requireProgress(GlobalOptions options, JsonNode drained, String pending) {
        boolean hasTarget = false;
        for (JsonNode node : options.client().list(ApiRequests.of(NODES)).path("items")) {
            if (node.path("id").equals(drained.path("id"))
                    && node.at("/status/state").asString("").equals("Lost")) {
                throw new CliException(ExitCode.FAILED, pending + " It is lost, so nothing can migrate from it.");
            }
            hasTarget |= CellFormatter.texts(node.path("roles")).contains("worker")
                    && node.path("availability").asString("").equals("active");
        }
        if (!hasTarget) {
            throw new CliException(ExitCode.FAILED, pending + " They stay until another worker is in service.");
        }
    }
}
