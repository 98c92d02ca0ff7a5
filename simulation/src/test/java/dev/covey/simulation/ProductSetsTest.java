package dev.covey.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.Product;
import dev.covey.master.cluster.ProductSet;
import dev.covey.master.elastic.ElasticProduct;
import dev.covey.master.guests.GuestProduct;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ResourceViews;
import dev.covey.master.vpn.VpnProduct;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A master and a worker run with the core alone, and with the core and each product. */
final class ProductSetsTest {
    private static final Product VPN = new VpnProduct(_ -> SiteProbe.Finding.GOOD, Optional.empty());
    private static final Product GUESTS = new GuestProduct(List.of(), List.of());
    private static final Product ELASTIC = new ElasticProduct();

    static Stream<Arguments> productSets() {
        return Stream.of(
                Arguments.argumentSet("the core alone", List.of()),
                Arguments.argumentSet("with the VPN", List.of(VPN)),
                Arguments.argumentSet("with guests", List.of(GUESTS)),
                Arguments.argumentSet("with guests and elastic clusters", List.of(GUESTS, ELASTIC)));
    }

    @ParameterizedTest
    @MethodSource("productSets")
    void aWorkerBecomesReadyAndRunsOnlyTheWorkOfTheMastersProducts(List<Product> products) {
        var simulation = new ClusterSimulation(1, List.of("m1"), List.of("w1"), new ProductSet(products));
        simulation
                .seed()
                .create(
                        "in",
                        new InboundSpec(
                                InboundSettings.of("w1", "", 443, "www.example.com"),
                                ResourceSeeder.sealed("k".repeat(43)),
                                "k".repeat(43),
                                List.of("ab")));
        simulation.instance("web", InstanceClass.KEEP);
        simulation.start();
        simulation.runUntil(Duration.ofMinutes(1));

        Resources resources = new Resources(simulation.store().view());
        assertThat(resources.find(CoreKinds.NODE, "w1").status().map(NodeStatus::state))
                .contains(NodeStatus.State.READY);
        assertThat(resources.needOwnCluster().status().map(ClusterStatus::state))
                .contains(ClusterStatus.State.ACTIVE);
        assertThat(resources.find(VpnKinds.INBOUND, "in").status().map(InboundStatus::state))
                .isEqualTo(Optional.of(InboundStatus.State.ACTIVE).filter(_ -> products.contains(VPN)));
        assertThat(resources.find(GuestKinds.INSTANCE, "web").status().map(InstanceStatus::state))
                .isEqualTo(Optional.of(InstanceStatus.State.RUNNING).filter(_ -> products.contains(GUESTS)));
        assertThat(simulation.errors()).isEmpty();
        assertThat(simulation.breaches()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("productSets")
    void theApiServesTheKindsOfItsProductsAndNoOthers(List<Product> products) {
        try (ApiFixture fixture = new ApiFixture()) {
            fixture.products = new ProductSet(products);
            TestApiClient root = fixture.start().root();
            ResourceViews views = fixture.products.api(fixture.dependencies()).views();
            Map.of(VPN, VpnKinds.ALL, GUESTS, GuestKinds.ALL, ELASTIC, ElasticKinds.ALL)
                    .forEach((product, kinds) -> {
                        boolean runs = products.contains(product);
                        assertThat(kinds).allMatch(kind -> views.has(kind) == runs);
                        assertThat(root.get(ApiEndpoint.SELF + "/"
                                                + kinds.getFirst().plural())
                                        .status())
                                .isEqualTo(runs ? 200 : 404);
                    });
            assertThat(CoreKinds.ALL).allMatch(views::has);
            assertThat(List.of(
                            "/v1/status",
                            "/v1/clusters",
                            "/metrics",
                            ApiEndpoint.SELF + "/nodes",
                            ApiEndpoint.SELF + "/firewall"))
                    .allMatch(path -> root.get(path).status() == 200);
        }
    }
}
