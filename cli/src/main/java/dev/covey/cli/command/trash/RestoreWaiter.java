package dev.covey.cli.command.trash;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.command.guests.InstanceWaiter;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.InstanceProgress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Waits until a workload that is back from the trash runs again, and throws if it does not. */
record RestoreWaiter(GlobalOptions options, WaitOptions waitOptions, InstantSource clock) {

    void await(Api.RestoredFromTrash restored) {
        switch (restored.kind()) {
            case "instance" -> awaitInstance(restored.id());
            case "service" -> awaitService(restored.id(), () -> false);
            case "project" -> awaitProject(ApiRequests.of("projects", restored.id()));
            default -> {}
        }
    }

    private void awaitInstance(String id) {
        Api.Instance instance = new InstanceWaiter(options, waitOptions, clock)
                .await(options.client().get(ApiRequests.of("instances", id)), _ -> true);
        options.output()
                .note("Instance '%s' is %s."
                        .formatted(CellFormatter.text(instance.name()), InstanceProgress.state(instance)));
    }

    private void awaitProject(String path) {
        Supplier<Stream<Api.Project.Service>> services =
                () -> Api.Project.of(options.client().get(path)).services().stream();
        for (Api.Project.Service service :
                services.get().filter(each -> each.type().equals("service")).toList()) {
            // A service that runs to completion is active without a healthy instance.
            awaitService(
                    service.id(),
                    () -> services.get()
                            .anyMatch(now ->
                                    now.id().equals(service.id()) && now.state().equals("Active")));
        }
    }

    /** The trash has kept the service's last state too, so only its present instances count. */
    private static boolean isReady(Api.Elastic service, BooleanSupplier completed) {
        var present =
                service.instances().stream().filter(each -> !each.leaving()).toList();
        long healthy = present.stream().filter(each -> each.healthy()).count();
        return healthy >= (service.fixedSize() > 0 ? service.fixedSize() : service.minSize())
                || (!present.isEmpty() && completed.getAsBoolean());
    }

    /** As for a new service, it has failed once its start-up timeout has passed. */
    private void awaitService(String id, BooleanSupplier completed) {
        Instant start = clock.instant();
        Predicate<Api.Cluster> ready = service -> isReady(service.elastic(), completed);
        Api.Cluster last = waitOptions
                .waiter(options, clock)
                .until(
                        () -> Optional.of(Api.Cluster.of(options.client().get(ApiRequests.of("services", id))))
                                .filter(now -> ready.test(now)
                                        || clock.instant()
                                                .isAfter(start.plusSeconds(
                                                        now.elastic().startupTimeoutSeconds()))),
                        "It is restored, but not healthy yet. See 'covey service list'.");
        String name = CellFormatter.text(last.name());
        if (!ready.test(last)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Service '%s' is restored, but not healthy. %s"
                            .formatted(name, CellFormatter.text(last.status().why()))
                            .strip());
        }
        options.output().note("Service '%s' is healthy.".formatted(name));
    }
}
