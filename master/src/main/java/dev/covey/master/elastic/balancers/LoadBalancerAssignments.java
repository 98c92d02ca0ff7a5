package dev.covey.master.elastic.balancers;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedBalancer.Health;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.ObservedStatusRows;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.vpn.listeners.ImportedUrlPlanner;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.FloatingAddressItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberStatus;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.SiteItem;
import dev.covey.wire.v1.SiteRoute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Assigns load balancers to their workers and parses the reports on their members. */
public record LoadBalancerAssignments(DispatchContext context) implements AssignmentSource {
    private static final int MAX_MEMBERS = 1_000;
    private static final int MAX_FAILED_CHECKS = 100;
    private static final int MAX_PORTS = 4;

    @Override
    public Kind kind() {
        return ElasticKinds.LOAD_BALANCER;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(ElasticKinds.LOAD_BALANCER, id)
                .filter(balancer -> !balancer.spec().isIn(Phase.STOPPED))
                .map(balancer -> balancer(balancer, resources))
                .stream()
                .toList();
    }

    private PlacedItem balancer(Resource<LoadBalancerSpec, NoStatus> balancer, Resources resources) {
        LoadBalancerSpec spec = balancer.spec();
        ClientPolicy clients = spec.listener().clients();
        BalancerItem.Builder item = BalancerItem.newBuilder()
                .setId(balancer.id())
                .setGeneration(balancer.meta().generation())
                .setPort(spec.listener().port())
                .setHttp(spec.listener().protocol() == Protocol.HTTP)
                .setHealthPath(spec.listener().healthPath())
                .setResponseTimeoutSeconds(clients.responseTimeoutSeconds())
                .setIdleTimeoutSeconds(clients.idleTimeoutSeconds())
                .setRequestTimeoutSeconds(clients.requestTimeoutSeconds())
                .setMaxConnectionsPerClient(clients.maxConnectionsPerClient())
                .addAllTrustedProxies(clients.trustedProxies())
                .setClosing(spec.isIn(Phase.CLOSING))
                .setBackend(BackendItems.of(spec))
                .setAccount(spec.account());
        spec.direct()
                .ifPresent(member ->
                        item.getDirectBuilder().setInstance(member.instance()).setGeneration(member.generation()));
        if (!spec.listener().floatingAddress().isEmpty()) {
            item.setFloating(FloatingAddressItem.newBuilder()
                    .setAddress(spec.listener().floatingAddress())
                    .setWithdrawn(spec.drain().isPresent())
                    .setPredecessor(spec.predecessor()));
        }
        List<Resource<DomainSpec, NoStatus>> domains = spec.domains().stream()
                .flatMap(served -> resources.get(ElasticKinds.DOMAIN, served.domain()).stream())
                .toList();
        domains.forEach(domain -> certificate(item, domain));
        domains.forEach(
                domain -> domain.spec().redirectTo().ifPresent(target -> item.putRedirects(domain.name(), target)));
        if (item.getCertificatesCount() > 0) {
            item.setTlsPort(spec.listener().tlsPort())
                    .setOnlyTls(spec.listener().onlyTls());
        }
        if (spec.sharesPorts()) {
            item.setSite(site(spec, domains, item.getOnlyTls()));
            ImportedUrlPlanner.relay(resources, spec.node(), SharedPorts.TLS)
                    .ifPresent(item.getSiteBuilder()::setImportedUrls);
        }
        spec.members()
                .forEach(member -> item.addMembers(MemberItem.newBuilder()
                        .setInstance(member.instance())
                        .setHost(member.at().host())
                        .setPort(member.at().port())
                        .setLeaving(member.leaving())));
        return new PlacedItem(
                spec.node(),
                Item.newBuilder()
                        .setKey(balancer.key().toString())
                        .setBalancer(item)
                        .build());
    }

    private void certificate(BalancerItem.Builder item, Resource<DomainSpec, NoStatus> domain) {
        domain.spec()
                .certificate()
                .ifPresent(held -> item.addCertificates(CertificateItem.newBuilder()
                        .setId(domain.id())
                        .setChain(held.chain())
                        .setKey(context.dependencies()
                                .unsealer()
                                .open(domain.key().specRow(), held.key()))));
    }

    /** Plain HTTP is served until a domain has its certificate. */
    private static SiteItem site(LoadBalancerSpec spec, List<Resource<DomainSpec, NoStatus>> domains, boolean onlyTls) {
        LoadBalancerSpec.Site site = spec.site();
        int tlsPort = spec.listener().tlsPort();
        SiteItem.Builder item = SiteItem.newBuilder()
                .setHttpPort(site.ports().http() ? SharedPorts.HTTP : 0)
                .setTlsPort(site.ports().tls() ? SharedPorts.TLS : 0)
                .setRelayPort(site.behindInbound() ? SharedPorts.RELAY : 0)
                .setFallback(site.fallback());
        for (Resource<DomainSpec, NoStatus> domain : domains) {
            SiteAddress address = SiteAddress.parse(domain.name());
            DomainSpec its = domain.spec();
            boolean secure = its.passthrough() || its.certificate().isPresent();
            item.addRoutes(SiteRoute.newBuilder()
                    .setHost(address.host())
                    .setPath(address.path())
                    .setCertificate(its.certificate().isPresent() ? domain.id() : "")
                    .setPassthrough(its.passthrough())
                    .setRedirectPort(secure && (onlyTls || !its.allowHttp()) ? tlsPort : 0));
        }
        site.aliases()
                .forEach(alias ->
                        item.addRoutes(SiteRoute.newBuilder().setHost(alias).setRedirectPort(onlyTls ? tlsPort : 0)));
        return item.build();
    }

    @Override
    public void opened(AgentSession session, Register register) {
        forgetWithdrawnBalancers(session.node());
    }

    /** The worker may have rebooted, so its load balancers must report before they are offered again. */
    private void forgetWithdrawnBalancers(String node) {
        for (var balancer : context.resources().list(ElasticKinds.LOAD_BALANCER)) {
            if (balancer.spec().node().equals(node) && balancer.spec().drain().isPresent()) {
                context.reports().write(new RowMutation.Delete(ObservedBalancer.row(balancer.id())));
            }
        }
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(new ReportRows("load-balancer/", ObservedBalancer.PREFIX, LoadBalancerAssignments::observed));
    }

    private static ObservedBalancer observed(String node, ItemStatus reported) {
        String why = ObservedNode.cut(reported.getWhy());
        Map<String, Health> members = new HashMap<>();
        Map<String, String> failedChecks = new HashMap<>();
        reported.getMembersList().stream()
                .limit(MAX_MEMBERS)
                .filter(member -> member.getInstance().length() <= FieldChecks.MAX_ID)
                .forEach(member -> {
                    members.put(member.getInstance(), health(member));
                    if (!member.getFailedCheck().isEmpty() && failedChecks.size() < MAX_FAILED_CHECKS) {
                        failedChecks.put(member.getInstance(), ObservedNode.cut(member.getFailedCheck()));
                    }
                });
        Optional<ObservedBalancer.Floating> floating = Optional.of(reported.getFloating())
                .filter(_ -> reported.hasFloating())
                .map(status -> new ObservedBalancer.Floating(
                        status.getHeld(), ObservedNode.cut(status.getProblem()), status.getKnowsPredecessor()));
        return new ObservedBalancer(
                node,
                ObservedStatusRows.state(reported),
                why,
                members,
                failedChecks,
                reported.getPortsList().stream().limit(MAX_PORTS).toList(),
                floating,
                reported.getGeneration());
    }

    private static Health health(MemberStatus member) {
        if (member.getIdle()) {
            return Health.IDLE;
        }
        return member.getUp() ? Health.UP : Health.DOWN;
    }
}
