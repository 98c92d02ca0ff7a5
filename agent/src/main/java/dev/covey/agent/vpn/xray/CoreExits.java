package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.ProblemException;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.ExitItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exits that are assigned to this worker, and what their probes have found. Thread-safe. */
final class CoreExits {
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(3);

    private static final String PREFIX = "exit/";
    private static final int PROXY_TIMEOUT_MILLIS = 2000;

    /** So many probes in a row must agree before an exit goes down, or comes back. */
    private static final int CONFIRMATIONS = 3;

    private final Map<String, AssignedExit> byKey = new TreeMap<>();
    private final CoreConnections core;
    private final TaskRunner tasks;
    private final Runnable onChange;
    private boolean everUsed;

    /**
     * An exit that takes traffic.
     *
     * @param via empty if it is broken, so that its traffic is blocked
     */
    record Routed(ExitItem item, Optional<ExitOutbound> via) {}

    private static final class AssignedExit {
        ExitItem item = ExitItem.getDefaultInstance();
        Optional<ExitOutbound> via = Optional.empty();
        ItemStatus.State state = ItemStatus.State.PREPARING;
        String why = "";
        int contradictions;
    }

    /**
     * Creates it without exits. {@code onChange} runs after each change that routing must follow, and must not block.
     */
    CoreExits(CoreConnections core, TaskRunner tasks, Runnable onChange) {
        this.core = core;
        this.tasks = tasks;
        this.onChange = onChange;
    }

    /** Applies a changed assignment of any kind. An exit keeps its health unless it leads elsewhere now. */
    synchronized void assign(String key, Optional<Item> item) {
        if (key.startsWith(PREFIX)) {
            everUsed = true;
            item.ifPresentOrElse(now -> update(key, now.getExit()), () -> byKey.remove(key));
            onChange.run();
        }
    }

    private void update(String key, ExitItem item) {
        AssignedExit next = new AssignedExit();
        try {
            next.via = Optional.of(ExitOutbound.of(item));
        } catch (ProblemException e) {
            next.state = ItemStatus.State.FAILED;
            next.why = e.problem().message();
        }
        byKey.merge(key, next, (old, _) -> old.via.isPresent() && old.via.equals(next.via) ? old : next).item = item;
    }

    synchronized boolean isEmpty() {
        return byKey.isEmpty();
    }

    /** Returns the exits in the order in which they match. One that must block stays in use while its probes fail. */
    synchronized List<Routed> routed() {
        return byKey.values().stream()
                .filter(exit -> exit.state != ItemStatus.State.FAILED || !exit.item.getDirectWhenDown())
                .map(exit -> new Routed(exit.item, exit.via))
                .sorted(Comparator.comparing((Routed exit) -> exit.item().getAllTraffic())
                        .thenComparing(exit -> exit.item().getName()))
                .toList();
    }

    /** Includes those of the exits that are down, for their probes. */
    synchronized List<ExitOutbound> outbounds() {
        return byKey.values().stream().flatMap(exit -> exit.via.stream()).toList();
    }

    /** Tells the core what it must check for these inbounds, and makes it close the exits that it no longer has. */
    synchronized void configure(Collection<InboundConfig> inbounds, Collection<InetAddress> nodes)
            throws DriverException {
        if (!everUsed) {
            return;
        }
        List<ExitItem> items = byKey.values().stream().map(exit -> exit.item).toList();
        Map<String, Integer> idleSeconds = inbounds.stream()
                .filter(inbound ->
                        items.stream().anyMatch(item -> item.getListenersList().contains(inbound.id())))
                .collect(Collectors.toMap(
                        InboundConfig::id, inbound -> inbound.egress().idleTimeoutSeconds()));
        core.configureExits(Map.of(
                "idleSeconds",
                idleSeconds,
                "resolve",
                items.stream().anyMatch(item -> !item.getNetworks().isEmpty()),
                "closed",
                closedNetworks(nodes),
                "onlyIPv6",
                outbounds().stream()
                        .filter(ExitOutbound::onlyIpv6)
                        .map(via -> via.outbound().tag())
                        .toList()));
    }

    /** Returns the destinations that no exit gets, in CIDR notation. */
    static List<String> closedNetworks(Collection<InetAddress> nodes) {
        return Stream.concat(
                        SpecialNetworks.ALL.stream(),
                        nodes.stream().map(node -> new CidrBlock(node, node.getAddress().length * Byte.SIZE)))
                .map(block -> HostLiterals.text(block.address()) + "/" + block.bits())
                .sorted()
                .toList();
    }

    /** Starts a probe of each exit, which ends within ten seconds. Returns false if there are none. */
    synchronized boolean probeAll() {
        for (AssignedExit exit : byKey.values()) {
            ExitItem item = exit.item;
            exit.via.ifPresent(
                    via -> tasks.execute(() -> probe(exit, via.outbound().tag(), item)));
        }
        return !byKey.isEmpty();
    }

    private void probe(AssignedExit exit, String tag, ExitItem item) {
        try {
            record(
                    exit,
                    core.probeExit(tag, item.getProbeUrl())
                            .map(why -> whyNoProxy(item).orElse(why)));
        } catch (DriverException e) {
            // A core that does not answer says nothing about the exit.
        }
    }

    /** The core cannot tell a proxy that is down from a probe URL that is. */
    private static Optional<String> whyNoProxy(ExitItem item) {
        if (!item.hasProxy()) {
            return Optional.empty();
        }
        HostPort proxy = ExitSettings.proxyServer(item.getProxy().getUrl());
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(proxy.host(), proxy.port()), PROXY_TIMEOUT_MILLIS);
            return Optional.empty();
        } catch (ConnectException e) {
            return Optional.of("Its proxy at %s refuses connections.".formatted(proxy));
        } catch (IOException e) {
            return Optional.of("Its proxy at %s cannot be reached.".formatted(proxy));
        }
    }

    private synchronized void record(AssignedExit exit, Optional<String> failure) {
        boolean passed = failure.isEmpty();
        ItemStatus.State found = passed ? ItemStatus.State.ACTIVE : ItemStatus.State.FAILED;
        exit.contradictions = found == exit.state ? 0 : exit.contradictions + 1;
        if (exit.contradictions >= CONFIRMATIONS || (passed && exit.state == ItemStatus.State.PREPARING)) {
            exit.state = found;
            exit.why = failure.orElse("");
            exit.contradictions = 0;
            onChange.run();
        }
    }

    synchronized Map<String, ItemStatus> statuses() {
        Map<String, ItemStatus> all = new TreeMap<>();
        byKey.forEach((key, exit) -> all.put(
                key,
                ItemStatus.newBuilder()
                        .setKey(key)
                        .setState(exit.state)
                        .setWhy(exit.why)
                        .build()));
        return all;
    }
}
