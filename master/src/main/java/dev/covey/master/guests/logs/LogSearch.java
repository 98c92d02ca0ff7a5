package dev.covey.master.guests.logs;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.DisplayNames;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.LogPatterns;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Answers a request for logs. An instance may have run on any worker, so it asks all that run instances. Thread-safe;
 * blocks.
 */
public record LogSearch(StoreReader reader, NodeRequestBroker broker, InstantSource time) {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(8);

    /** Returns the endpoint for one instance. */
    public ApiEndpoint instanceEndpoint() {
        return endpoint(
                ApiEndpoint.SELF + "/instances/{instance}/logs",
                LogFilter.doc("instances", "an instance, also of a deleted one or on earlier workers,"),
                (call, resources) -> LogScope.ofInstance(resources, call.variable("instance")));
    }

    /** Returns an endpoint that serves the logs of a scope. */
    public ApiEndpoint endpoint(String path, EndpointDoc doc, BiFunction<ApiCall, Resources, LogScope> scope) {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, path),
                AccessLevel.VIEWER,
                ForwardingPolicy.ACTIVE,
                doc,
                call -> answer(LogFilter.of(call), resources -> scope.apply(call, resources)));
    }

    /**
     * One request to a worker.
     *
     * @param needed whether an instance is on that worker now
     * @param replies empty if it could not be asked
     */
    private record Attempt(String worker, boolean needed, Optional<LogReplies> replies, String failure) {}

    private ApiResponse answer(LogFilter filter, Function<Resources, LogScope> scopes) {
        Resources resources = reader.local();
        LogScope scope = scopes.apply(resources);
        List<Attempt> attempts = ask(resources, scope, filter);
        List<LogReplies> replies =
                attempts.stream().flatMap(attempt -> attempt.replies().stream()).toList();
        try {
            refuse(resources, scope, attempts);
        } catch (ProblemException e) {
            replies.forEach(LogReplies::close);
            throw e;
        }
        Object asked = List.of(scope.owners(), scope.streams(), readyWorkers(resources));
        // A worker that has not answered may do so next time.
        boolean retries = attempts.stream()
                .anyMatch(attempt -> attempt.needed() && attempt.replies().isEmpty());
        Instant retryAt = time.instant().plusSeconds(retries ? 10 : Integer.MAX_VALUE);
        BooleanSupplier goesOn = () -> {
            try {
                Resources now = reader.local();
                LogScope next = scopes.apply(now);
                return asked.equals(List.of(next.owners(), next.streams(), readyWorkers(now)))
                        && time.instant().isBefore(retryAt);
            } catch (ProblemException _) {
                return false;
            }
        };
        return ApiResponse.stream(SseWriter.TYPE, out -> {
            try {
                LogMerger merger = new LogMerger(replies, new SseWriter(out));
                notices(scope, filter, attempts, merger);
                merger.run(filter.follow(), goesOn);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } finally {
                replies.forEach(LogReplies::close);
            }
        });
    }

    private static void refuse(Resources resources, LogScope scope, List<Attempt> attempts) {
        attempts.stream()
                .filter(attempt -> attempt.failure().startsWith(LogPatterns.INVALID))
                .findFirst()
                .ifPresent(attempt -> {
                    throw new ProblemException(
                            new Problem.Invalid("grep", attempt.failure().substring(LogPatterns.INVALID.length())));
                });
        boolean unknown = !scope.instance().isEmpty()
                && !resources.exists(GuestKinds.INSTANCE, scope.instance())
                && attempts.stream()
                        .allMatch(attempt -> attempt.replies()
                                .filter(each -> each.state() == LogReplies.State.ENDED)
                                .isPresent());
        if (unknown) {
            throw new ProblemException(new Problem.NotFound(
                    GuestKinds.INSTANCE, DisplayNames.abbreviated(scope.instance(), DisplayNames.MAX_LENGTH)));
        }
    }

    private static void notices(LogScope scope, LogFilter filter, List<Attempt> attempts, LogMerger merger)
            throws IOException {
        for (Attempt attempt : attempts) {
            if (attempt.replies().isEmpty()) {
                merger.notice(
                        "Worker '%s' could not be asked, so %s missing. %s"
                                .formatted(
                                        attempt.worker(),
                                        attempt.needed() ? "its lines are" : "the lines of earlier instances may be",
                                        attempt.failure()),
                        attempt.needed());
            }
        }
        if (filter.plain().isEmpty() && !scope.streams().isEmpty()) {
            merger.notice(
                    "'%s' is left out, because access logs and serial consoles cannot be searched."
                            .formatted(scope.streams().getFirst().name()),
                    !scope.instance().isEmpty());
        }
    }

    private static Stream<Resource<NodeSpec, NodeStatus>> workers(Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES));
    }

    private static boolean isReady(Resource<NodeSpec, NodeStatus> node) {
        return node.status()
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isPresent();
    }

    private static List<String> readyWorkers(Resources resources) {
        return workers(resources).filter(LogSearch::isReady).map(Resource::id).toList();
    }

    private List<Attempt> ask(Resources resources, LogScope scope, LogFilter filter) {
        Stream<Supplier<Attempt>> searches = workers(resources)
                .filter(node -> scope.workers().contains(node.id())
                        || ObservedNode.of(resources.view(), node.id())
                                .capacity()
                                .filter(capacity -> capacity.containers()
                                        || capacity.machines().isPresent())
                                .isPresent())
                .map(node -> () -> attempt(
                        node,
                        scope.workers().contains(node.id()),
                        NodeRequest.newBuilder().setSearchLogs(filter.search(scope)),
                        Optional.empty()));
        Stream<Supplier<Attempt>> plain = scope.streams().stream()
                .filter(_ -> filter.plain().isPresent())
                .flatMap(log -> resources.get(CoreKinds.NODE, log.node()).stream()
                        .map(node -> () -> attempt(
                                node, true, log.request(filter.plain().orElseThrow()), Optional.of(log.name()))));
        return Stream.concat(searches, plain)
                .gather(Gatherers.mapConcurrent(64, Supplier::get))
                .toList();
    }

    private Attempt attempt(
            Resource<NodeSpec, NodeStatus> node,
            boolean needed,
            NodeRequest.Builder request,
            Optional<String> plainName) {
        if (!isReady(node)) {
            return new Attempt(node.name(), needed, Optional.empty(), "It is not ready.");
        }
        try {
            var replies = new LogReplies(node.name(), broker.ask(node.id(), request, ANSWER_WITHIN), plainName, time);
            return new Attempt(node.name(), needed, Optional.of(replies), "");
        } catch (ProblemException e) {
            return new Attempt(
                    node.name(), needed, Optional.empty(), e.problem().message());
        }
    }
}
