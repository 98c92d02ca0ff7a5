package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that create an instance from a copy: clone, import and restore. */
final class CopyTargetOptions {
    @Option(
            names = "--on",
            paramLabel = "NODE",
            description = "Worker for the new instance. Defaults to one that has the data or the most" + " room.")
    @Nullable
    String node;

    @Option(
            names = "--pool",
            paramLabel = "POOL",
            description = "Pool for its volumes. Defaults to their old pool if the worker has it.")
    @Nullable
    String pool;

    @Option(names = "--stopped", description = "Do not start the new instance.")
    boolean stopped;

    boolean isGiven() {
        return node != null || pool != null || stopped;
    }

    Api.CopyInstanceRequest body(String name) {
        return new Api.CopyInstanceRequest().name(name).node(node).pool(pool).running(stopped ? Boolean.FALSE : null);
    }
}
