package dev.covey.master.vpn.connections;

import dev.covey.master.vpn.connections.ConnectionSearchView.LoggedConnection;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ConnectionMatch;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ResolveNames;
import dev.covey.wire.v1.SearchConnections;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Runs one query against the connection logs of several inbounds. It treats the workers' answers as untrusted. Blocks;
 * for one thread.
 */
final class ConnectionSearch {

    private static final int MAX_MATCHES = 200;
    private static final int MAX_NAMES = 2_000;
    private static final Pattern DESTINATION = Pattern.compile("[!-~]{1,270}");

    private record Found(String inbound, ConnectionMatch match) {}

    private final Resources resources;
    private final BiFunction<String, NodeRequest.Builder, ConnectionReport> workers;
    private final SearchConnections question;
    private final List<Found> found = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();
    private final Set<String> silent = new HashSet<>();

    /**
     * Starts a search.
     *
     * @param workers asks a node, and throws a problem if it gets no answer
     * @param question with one host and no inbound
     */
    ConnectionSearch(
            Resources resources,
            BiFunction<String, NodeRequest.Builder, ConnectionReport> workers,
            SearchConnections question) {
        this.resources = resources;
        this.workers = workers;
        this.question = question;
    }

    void search(Resource<InboundSpec, InboundStatus> inbound) {
        if (inbound.spec().settings().connectionLogSeconds() == 0) {
            gap(inbound, "it has no connection log");
            return;
        }
        String entry = inbound.spec().node();
        SearchConnections.Builder request = question.toBuilder().setInbound(inbound.id());
        ask(inbound, entry, NodeRequest.newBuilder().setSearchConnections(request))
                .ifPresent(first -> {
                    List<String> names = namesOfAddress(inbound, first.getNamesList());
                    take(
                            inbound,
                            names.isEmpty()
                                    ? first
                                    : ask(
                                                    inbound,
                                                    entry,
                                                    NodeRequest.newBuilder()
                                                            .setSearchConnections(request.addAllHosts(names)))
                                            .orElse(first));
                });
    }

    /** The exit resolves them, as it did for the users. The entry's resolver must not learn what they visit. */
    private List<String> namesOfAddress(Resource<InboundSpec, InboundStatus> inbound, List<String> names) {
        if (names.isEmpty() || !HostLiterals.isAddress(question.getHosts(0))) {
            return List.of();
        }
        ResolveNames.Builder request =
                ResolveNames.newBuilder().setAddress(question.getHosts(0)).addAllNames(bounded(names));
        String exit = InboundListener.of(inbound.id(), inbound.spec())
                .getLast()
                .spec()
                .node();
        return ask(inbound, exit, NodeRequest.newBuilder().setResolveNames(request))
                .map(report -> bounded(report.getNamesList()))
                .orElse(List.of());
    }

    private static List<String> bounded(List<String> names) {
        return names.stream()
                .limit(MAX_NAMES)
                .filter(DESTINATION.asMatchPredicate())
                .toList();
    }

    private Optional<ConnectionReport> ask(
            Resource<InboundSpec, InboundStatus> inbound, String id, NodeRequest.Builder request) {
        var node = resources.get(CoreKinds.NODE, id);
        try {
            if (node.isPresent() && !silent.contains(id)) {
                ConnectionReport report = workers.apply(id, request);
                if (report.getTruncated()) {
                    gap(inbound, "there was too much to check; give a port or a shorter time");
                }
                return Optional.of(report);
            }
        } catch (ProblemException e) {
            silent.add(id);
        }
        gap(
                inbound,
                node.map(each -> "node '" + each.name() + "' did not answer").orElse("its exit was removed"));
        return Optional.empty();
    }

    private void take(Resource<InboundSpec, InboundStatus> inbound, ConnectionReport report) {
        if (report.getOldest() == 0) {
            gap(inbound, "its log is empty");
        } else if (report.getOldest() > question.getFrom()) {
            gap(inbound, "its log begins at " + Instant.ofEpochSecond(Math.min(report.getOldest(), question.getNow())));
        }
        report.getMatchesList().stream()
                .limit(MAX_MATCHES)
                .filter(this::isPlausible)
                .forEach(match -> found.add(new Found(inbound.name(), match)));
    }

    private boolean isPlausible(ConnectionMatch match) {
        return LongStream.of(match.getFirst(), match.getLast())
                        .allMatch(second -> question.getFrom() <= second && second <= question.getTo())
                && DESTINATION.matcher(match.getDestination()).matches();
    }

    private void gap(Resource<?, ?> inbound, String why) {
        gaps.add("Inbound '%s': %s.".formatted(inbound.name(), why));
    }

    ConnectionSearchView result() {
        Set<Long> numbers = found.stream().map(each -> each.match().getUser()).collect(Collectors.toSet());
        Map<Long, ResourceMeta> users = resources.stream(VpnKinds.USER)
                .filter(user -> numbers.contains(user.spec().number()))
                .limit(numbers.size())
                .collect(Collectors.toMap(user -> user.spec().number(), Resource::meta));
        return new ConnectionSearchView(
                found.stream()
                        .map(each -> view(each, users))
                        .sorted(Comparator.comparing(LoggedConnection::firstAt))
                        .toList(),
                gaps.stream().distinct().toList());
    }

    private static LoggedConnection view(Found found, Map<Long, ResourceMeta> users) {
        ConnectionMatch match = found.match();
        Optional<ResourceMeta> user = Optional.ofNullable(users.get(match.getUser()));
        return new LoggedConnection(
                user.map(ResourceMeta::id).orElse(""),
                user.map(ResourceMeta::name).orElse("(deleted user " + match.getUser() + ")"),
                found.inbound(),
                match.getDestination(),
                Instant.ofEpochSecond(match.getFirst()),
                Instant.ofEpochSecond(match.getLast()));
    }
}
