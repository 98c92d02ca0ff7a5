package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Where the load balancers of several sites run. */
final class SitePlacementTest {

    private final ElasticFixture web =
            new ElasticFixture(4).with(2, 2, "one", RolloutPolicy.LAZY).pass(5);

    @Test
    void allSitesUseTheSameWorkersThroughALossAndAReturn() {
        web.lose("w1");
        web.pass(3);
        Instant first =
                web.bench.resources().require(CoreKinds.CLUSTER, "web").meta().createdAt();
        web.bench.seed.commit(new TransactionBuilder(web.bench.store.view())
                .create(
                        ResourceMeta.first("blog", "blog", first.plusSeconds(1)),
                        new ElasticClusterSpec(web.wanted())));
        web.pass(5);
        assertThat(workers("blog")).isEqualTo(workers("web")).containsExactly("w2", "w3");
        assertThat(serving("web")).allMatch(each -> each.site().fallback());
        assertThat(serving("blog")).noneMatch(each -> each.site().fallback());
        assertThat(ElasticState.of(web.bench.store.view(), "blog")
                        .orElseThrow()
                        .status()
                        .warnings())
                .anyMatch(warning -> warning.contains("go to 'web'"));
        web.restore("w1");
        web.pass(5);
        assertThat(workers("blog")).isEqualTo(workers("web")).containsExactly("w1", "w2");
    }

    @Test
    void anInstanceAndAnInboundJoinTheSitesAndLeaveNothingBehind() {
        web.bench.seed.create(
                "wiki",
                new WorkerInstanceSpec(
                        "one",
                        "small",
                        true,
                        List.of(),
                        Map.of(),
                        List.of(new PublishedPort(8080, 80)),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.REPLICA,
                        LaunchSettings.NONE));
        web.bench.seed.commit(new TransactionBuilder(web.bench.store.view())
                .create(
                        ResourceMeta.first("d", "wiki.example.org", Instant.EPOCH),
                        new DomainSpec(
                                "", "wiki", 80, false, false, Optional.empty(), Optional.empty(), Optional.empty())));
        web.pass(3);
        assertThat(workers("wiki")).containsExactly("w1", "w2");
        assertThat(serving("wiki"))
                .allMatch(each -> each.members().getFirst().at().port() == 8080);

        var settings =
                ResourceSeeder.changed(InboundSettings.of("w4", "", 443, "wiki.example.org"), Map.of("ownSite", true));
        web.bench
                .seed
                .inbound("vpn", "w4", "")
                .change(VpnKinds.INBOUND, "vpn", inbound -> inbound.withSettings(settings));
        web.pass(3);
        assertThat(workers("wiki")).isEqualTo(workers("web")).containsExactly("w1", "w2", "w4");
        assertThat(serving("wiki"))
                .allMatch(each -> each.site().behindInbound() == each.node().equals("w4"));

        web.bench.seed.delete(GuestKinds.INSTANCE, "wiki");
        web.pass(3);
        assertThat(workers("wiki")).isEmpty();
        assertThat(web.bench.resources().list(ElasticKinds.DOMAIN)).isEmpty();
    }

    @Test
    void aDeletedClusterStopsBeingTheDefaultSiteWhileItDrains() {
        assertThat(serving("web")).isNotEmpty().allMatch(each -> each.site().fallback());
        web.run(new DeleteElasticCluster(ElasticFixture.WEB, OptionalLong.empty()));
        web.pass(3);
        assertThat(web.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .extracting(each -> each.spec().site())
                .isNotEmpty()
                .allMatch(site -> site.ports().any() && !site.fallback());
    }

    private List<String> workers(String site) {
        return serving(site).stream().map(LoadBalancerSpec::node).sorted().toList();
    }

    private List<LoadBalancerSpec> serving(String site) {
        return web.bench.resources().list(ElasticKinds.LOAD_BALANCER).stream()
                .map(Resource::spec)
                .filter(each -> each.cluster().equals(site) && each.drain().isEmpty())
                .toList();
    }
}
