package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.ListenerSet;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.PanelUrl;
import dev.covey.runtime.task.OnDemandTimer;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.PanelItem;
import dev.covey.wire.v1.PanelUrlItem;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Keeps the ports of imported subscription URLs open on a master or a worker. During a takeover, while a panel is
 * disabled or its port is still in use, it checks twice a second. Thread-safe.
 */
public final class ImportedUrlListeners implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration TAKEOVER_INTERVAL = Duration.ofMillis(500);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    private final Supplier<List<PanelItem>> panels;
    private final ImportedUrlTable table;
    private final String host;
    private final Clock clock;
    private final ListenerSet plain;
    private final ListenerSet secure;
    private final OnDemandTimer takeover;
    private volatile List<String> warnings = List.of();

    /**
     * Creates listeners that are closed.
     *
     * @param template how to listen with TLS, apart from the port
     */
    public ImportedUrlListeners(
            Supplier<List<PanelItem>> panels,
            SubscriptionRoute route,
            EmbeddedHttpServer.Listen template,
            Clock clock,
            TaskRunner tasks) {
        this.panels = panels;
        this.table = route.importedUrls();
        this.host = template.host();
        this.clock = clock;
        Function<Optional<SSLContext>, ListenerSet> listeners = tls -> new ListenerSet(
                at -> EmbeddedHttpServer.start(
                        new EmbeddedHttpServer.Listen(
                                at.host(),
                                at.port(),
                                tls,
                                template.bounds(),
                                template.policy()
                                        .withRelay(tls.isPresent() && at.host().equals(LOOPBACK))),
                        request -> route.onPanelPort(request, at.port()),
                        clock,
                        tasks),
                clock,
                Duration.ZERO);
        this.plain = listeners.apply(Optional.empty());
        this.secure = listeners.apply(template.tls());
        this.takeover = tasks.whileNeeded(TAKEOVER_INTERVAL, this::apply);
    }

    /** Opens and closes ports. Call it every few seconds. */
    public void reconcile() {
        if (apply()) {
            takeover.start();
        }
    }

    /** Returns whether a takeover is under way. */
    private synchronized boolean apply() {
        List<PanelItem> items = panels.get();
        List<ImportedUrlAddress> all = table.update(items);
        List<String> busy = Stream.concat(listen(plain, wanted(all, false)), listen(secure, wanted(all, true)))
                .sorted()
                .toList();
        warnings = Stream.concat(busy.stream(), all.stream().flatMap(each -> warning(each).stream()))
                .distinct()
                .toList();
        return !busy.isEmpty() || items.stream().anyMatch(panel -> panel.getUrlsCount() == 0);
    }

    private static Stream<String> listen(ListenerSet listeners, Set<HostPort> wanted) {
        listeners.reconcile(wanted);
        return wanted.stream().flatMap(address -> listeners.warning(address).stream());
    }

    private Set<HostPort> wanted(List<ImportedUrlAddress> all, boolean tls) {
        Map<Integer, HostPort> byPort = new HashMap<>();
        for (ImportedUrlAddress each : all) {
            boolean relayed = each.listener() == PanelUrlItem.Listener.RELAYED;
            if (each.url().tls() == tls && (relayed || each.listener() == PanelUrlItem.Listener.OWN)) {
                byPort.merge(
                        each.port(),
                        new HostPort(relayed || each.url().isLoopback() ? LOOPBACK : host, each.port()),
                        (one, other) -> one.host().equals(LOOPBACK) ? other : one);
            }
        }
        return Set.copyOf(byPort.values());
    }

    private Optional<String> warning(ImportedUrlAddress address) {
        PanelUrl url = address.url();
        if (address.listener() == PanelUrlItem.Listener.NONE) {
            return Optional.of(
                    "It does not answer the imported subscription URLs at %s, because Covey uses port %d for something that cannot share it. Move that, or the links with 'covey panel update'."
                            .formatted(url.host(), url.port()));
        }
        return address.certificate()
                .map(held -> held.certificate().getNotAfter().toInstant())
                .filter(end -> url.tls() && end.minus(EXPIRY_WARNING).isBefore(clock.instant()))
                .map(end ->
                        "The certificate of the imported subscription URLs at %s ends at %s. Replace it with 'covey panel update'."
                                .formatted(url.host(), end));
    }

    /** Says what an operator must fix. */
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public void close() {
        takeover.cancel();
        plain.close();
        secure.close();
    }
}
