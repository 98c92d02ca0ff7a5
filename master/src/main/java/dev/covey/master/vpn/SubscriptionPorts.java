package dev.covey.master.vpn;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.cluster.ApiService;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.master.platform.server.ListenerSet;
import dev.covey.master.vpn.listeners.LocalPanels;
import dev.covey.master.vpn.listeners.SubscriptionListener;
import dev.covey.master.vpn.subscription.ImportedUrlListeners;
import dev.covey.master.vpn.subscription.SubscriptionRoute;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps a master's own ports for subscriptions open: the subscription port, and those of imported panels. Thread-safe.
 */
final class SubscriptionPorts implements ApiService {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final SubscriptionListener subscriptionPort;
    private final ImportedUrlListeners panelPorts;
    private final TaskRunner.Cancel checks;

    SubscriptionPorts(ApiBuilder api, SubscriptionRoute route, PublicListen listen) {
        String self = api.dependencies().self();
        Clock clock = api.dependencies().machine().clock();
        TaskRunner tasks = api.dependencies().machine().tasks();
        var terse = listen.with(route.importedUrls()::certificate)
                .with(0, ListenerPolicy.terse(api.access()::trustedProxies));
        panelPorts = new ImportedUrlListeners(
                new LocalPanels(api.reader()::local, self, api.seals()::open), route, terse, clock, tasks);
        Function<HostPort, EmbeddedHttpServer> open = at -> EmbeddedHttpServer.start(
                terse.with(at.port(), terse.policy()), api.requests().around(route::onOwnPort), clock, tasks);
        subscriptionPort =
                new SubscriptionListener(api.reader()::local, self, terse.host(), new ListenerSet(open, clock));
        checks = tasks.every(CHECK_INTERVAL, () -> {
            panelPorts.reconcile();
            subscriptionPort.reconcile();
        });
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(subscriptionPort.warnings().stream(), panelPorts.warnings().stream())
                .toList();
    }

    @Override
    public void close() {
        checks.cancel();
        subscriptionPort.close();
        panelPorts.close();
    }
}
