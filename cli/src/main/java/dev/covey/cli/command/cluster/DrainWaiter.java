package dev.covey.cli.command.cluster;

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
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/**
 * Waits until the workloads that a drain moves have left the node. Pinned instances and containers of the class
 * {@code keep} stay on the node.
 */
public final class DrainWaiter implements WriteHook {
    private static final String NODES = "nodes";

    private final InstantSource clock;

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    public DrainWaiter(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void finish(GlobalOptions options, JsonNode written, String sentence) {
        Api.Node node = Api.Node.of(written);
        if (waitOptions.wait) {
            await(options, node);
        }
        String left = waitOptions.wait ? "" : leaving(options, node);
        options.output().done(node, left.isEmpty() ? sentence : pending(CellFormatter.text(node.name()), left));
    }

    @Override
    public void finishBulk(GlobalOptions options, List<String> names) {
        if (waitOptions.wait) {
            names.forEach(name -> await(options, Api.Node.of(options.client().get(ApiRequests.of(NODES, name)))));
        }
    }

    /** Returns once nothing has yet to leave, or throws. */
    private void await(GlobalOptions options, Api.Node node) {
        String name = CellFormatter.text(node.name());
        AtomicReference<String> shown = new AtomicReference<>("");
        Optional<String> drained = waitOptions.waiter(options, clock).poll(() -> {
            String left = leaving(options, node);
            if (left.isEmpty()) {
                return Optional.of(name);
            }
            requireProgress(options, node, pending(name, left));
            if (!left.equals(shown.getAndSet(left))) {
                options.output().note("Waiting for these to leave: %s.".formatted(left));
            }
            return Optional.empty();
        });
        if (drained.isEmpty()) {
            throw new CliException(
                    ExitCode.UNKNOWN, pending(name, shown.get()) + " The drain goes on. See 'covey operation list'.");
        }
    }

    private static String pending(String node, String left) {
        return "Node '%s' is out of service, but still has: %s.".formatted(node, left);
    }

    /** Describes what has yet to leave; empty if nothing has. */
    private static String leaving(GlobalOptions options, Api.Node node) {
        return Api.WorkloadList.of(options.client().list(ApiRequests.of(NODES, node.id()) + "/workloads"))
                .items()
                .stream()
                .filter(workload -> !workload.leaving().isEmpty())
                .map(workload -> "%s '%s'"
                        .formatted(
                                CellFormatter.text(workload.kind()).toLowerCase(Locale.ROOT),
                                String.join("', '", CellFormatter.texts(workload.leaving()))))
                .collect(Collectors.joining("; "));
    }

    /** Throws if nothing can move, so that a script does not wait for its timeout. */
    private static void requireProgress(GlobalOptions options, Api.Node drained, String pending) {
        boolean hasTarget = false;
        for (Api.Node node :
                Api.NodeList.of(options.client().list(ApiRequests.of(NODES))).items()) {
            if (node.id().equals(drained.id()) && node.status().state().equals("Lost")) {
                throw new CliException(ExitCode.FAILED, pending + " It is lost, so nothing can migrate from it.");
            }
            hasTarget |= node.roles().contains("worker") && node.availability().equals("active");
        }
        if (!hasTarget) {
            throw new CliException(ExitCode.FAILED, pending + " They stay until another worker is in service.");
        }
    }
}
