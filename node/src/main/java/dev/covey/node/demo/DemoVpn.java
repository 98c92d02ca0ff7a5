package dev.covey.node.demo;

import dev.covey.cli.api.Api;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Sets up the demo's VPN: one route, an inbound on each worker, and users whose apps run. */
record DemoVpn(DemoMachine machine, DemoCluster cluster, DemoTraffic traffic, DemoProgress progress) {

    private static final List<String> USERS = List.of("anna", "ben", "carla", "dmitri", "elif", "farid");
    private static final String ROUTE = "Europe";
    private static final int HTTPS = 443;

    /** Returns when every user has downloaded something. */
    void start(Path xray, DemoInternet internet, TaskRunner tasks) throws IOException {
        cluster.post("routes", new Api.CreateRouteRequest().name(ROUTE).algorithm("roundRobin"));
        cluster.firstWorkers().forEach(worker -> createInbound(worker, internet));
        USERS.forEach(user ->
                cluster.post("users", new Api.CreateUserRequest().name(user).dataLimitBytes(500_000_000_000L)));
        progress.until(
                "the inbounds are active",
                () -> Api.Route.of(cluster.get("routes/" + ROUTE)).status().live()
                        == cluster.firstWorkers().size());
        int port = machine.freePorts();
        for (String user : USERS) {
            String link = Api.CheckedLinks.of(progress.retry(() -> cluster.get("users/" + user + "/link")))
                    .subscriptionUrl();
            var account = new DemoVpnApp.Account(user, URI.create(link).getPath(), port++);
            new DemoVpnApp(account, xray, machine, cluster, traffic, internet).start(tasks);
        }
        long started = traffic.nanos();
        progress.await(USERS.size() + " users download through 3 inbounds", () -> traffic.isServedSince(started));
    }

    private void createInbound(DemoServer worker, DemoInternet internet) {
        String zone = worker.zone();
        cluster.post(
                "inbounds",
                new Api.CreateInboundRequest()
                        .name(zone.substring(0, 1).toUpperCase(Locale.ROOT) + zone.substring(1))
                        .node(worker.name())
                        .route(ROUTE)
                        .port(machine.isIsolated() ? HTTPS : worker.ports().inbound())
                        .masquerade(internet.masquerade().address())
                        // Users reach only public addresses unless their inbound allows more.
                        .allowedNetworks(List.of(machine.internetAddress())));
    }
}
