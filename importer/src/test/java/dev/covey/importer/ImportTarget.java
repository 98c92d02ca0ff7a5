package dev.covey.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A master's real API on a store in memory, with one worker whose own ports are out of the panels' way. */
final class ImportTarget implements AutoCloseable {
    final ApiFixture fixture = new ApiFixture();
    final ApiClient api;
    final String linkOrigin;
    final Map<String, List<String>> dns = new HashMap<>();
    private final MasterApi master;

    ImportTarget(Path directory) throws IOException {
        fixture.time.step(Duration.between(fixture.time.instant(), PanelSample.RECORDED));
        new ResourceSeeder(fixture.store)
                .change(
                        CoreKinds.NODE,
                        ApiFixture.NODE,
                        node -> Json.read(Json.tree(node).set("ports", Json.tree(NodePorts.at(9440))), NodeSpec.class));
        Optional<Path> socket = Optional.of(directory.resolve("api.sock"));
        master = new MasterApi(
                fixture.dependencies(),
                new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.empty(), HttpLimits.PUBLIC),
                socket);
        api = new ApiClient(new ApiTarget("https://127.0.0.1:1", ApiFixture.ROOT, Optional.empty(), socket));
        try (ServerSocket free = new ServerSocket(0)) {
            linkOrigin = "http://127.0.0.1:" + free.getLocalPort();
        }
    }

    ImportReport plan(PanelSample sample, Path database) {
        long before = revision();
        ImportReport plan = run(
                sample, database, new ImportOptions("old", List.of(), List.of(), List.of(), Optional.empty(), true));
        assertThat(revision()).isEqualTo(before);
        return plan;
    }

    /** Imports with the panel's paths on a free port, and checks that the plan has foretold the result. */
    ImportReport apply(PanelSample sample, Path database) {
        ImportReport plan = plan(sample, database);
        List<String> urls = plan.urls().stream()
                .map(url -> url.replaceFirst("^\\w+://[^/]+", linkOrigin))
                .distinct()
                .toList();
        ImportReport result =
                run(sample, database, new ImportOptions("old", List.of(), List.of(), urls, Optional.empty(), false));
        assertThat(result.inbounds()).isEqualTo(plan.inbounds());
        assertThat(result.users()).containsExactlyElementsOf(plan.users());
        return result;
    }

    ImportReport run(PanelSample sample, Path database, ImportOptions options) {
        PanelFiles files = PanelFiles.at(database);
        return new PanelImport(sample.panel, files, options)
                .run(api, sample.read(files), name -> dns.getOrDefault(name, List.of()));
    }

    JsonNode get(String plural, String name) {
        return api.get(ImportClient.path(plural, name)).json();
    }

    /** Returns the parameters of a user's server lines, once all workers and inbounds serve. */
    List<Map<String, String>> lines(String user) {
        var seed = new ResourceSeeder(fixture.store);
        var ready = new NodeStatus(NodeStatus.State.READY, fixture.time.instant(), "", "1.0", List.of());
        fixture.store.view().ids(CoreKinds.NODE).forEach(id -> seed.status(CoreKinds.NODE, id, ready));
        fixture.store
                .view()
                .ids(VpnKinds.INBOUND)
                .forEach(id -> seed.status(VpnKinds.INBOUND, id, new InboundStatus(InboundStatus.State.ACTIVE, "", 1)));
        return api.get(ImportClient.path("users", user) + "/link").json().findValuesAsString("link").stream()
                .map(ServerLine::parameters)
                .toList();
    }

    /** Returns each row's revision. Every import claims and releases its panel, so a panel has its content instead. */
    Map<String, Object> state() {
        Map<String, Object> state = new HashMap<>(fixture.rowRevisions());
        Resources resources = new Resources(fixture.store.view());
        resources
                .list(VpnKinds.PANEL)
                .forEach(panel -> state.put(
                        panel.key().specRow(),
                        List.of(panel.spec(), panel.meta().labels())));
        state.keySet().removeIf(row -> row.startsWith(Key.specPrefix(CoreKinds.AUDIT)));
        return state;
    }

    private long revision() {
        return fixture.store.view().revision();
    }

    @Override
    public void close() {
        master.close();
        fixture.close();
    }
}
