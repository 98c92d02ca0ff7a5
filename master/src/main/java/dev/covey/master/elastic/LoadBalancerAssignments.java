package dev.covey.master.elastic;

import static java.util.stream.Collectors.toMap;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedBalancer.Health;
import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.ObservedStatusRows;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.BalancerDrain.Phase;
import dev.covey.model.ClientPolicy;
import dev.covey.model.DomainSpec;
import dev.covey.model.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.CertificateItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.MemberStatus;
import dev.covey.wire.v1.Register;
import java.util.List;
import java.util.Optional;

/** Assigns load balancers to their workers and parses the reports on their members. */
public record LoadBalancerAssignments(DispatchContext context) implements AssignmentSource {
    private static final int MAX_MEMBERS = 1_000;

    @Override
    public Kind kind() {
        return Kind.LOAD_BALANCER;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(Type.LOAD_BALANCER, id)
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
                .setPort(spec.listener().port().orElseThrow())
                .setHttp(spec.listener().protocol() == Protocol.HTTP)
                .setHealthPath(spec.listener().healthPath())
                .setRequestTimeoutSeconds(clients.requestTimeoutSeconds())
                .setMaxConnectionsPerClient(clients.maxConnectionsPerClient())
                .addAllTrustedProxies(clients.trustedProxies())
                .setClosing(spec.isIn(Phase.CLOSING))
                .setAccount(spec.account());
        if (!spec.domains().isEmpty()) {
            item.setTlsPort(spec.listener().tlsPort())
                    .setOnlyTls(spec.listener().onlyTls());
            spec.domains().forEach(servedDomain -> certificate(item, servedDomain.domain(), resources));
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

    private void certificate(BalancerItem.Builder item, String domain, Resources resources) {
        Optional<Resource<DomainSpec, NoStatus>> of = resources.get(Type.DOMAIN, domain);
        of.flatMap(found -> found.spec().certificate()).ifPresent(held -> {
            String row = new Key(Kind.DOMAIN, domain).specRow();
            item.addCertificates(CertificateItem.newBuilder()
                    .setId(domain)
                    .setChain(held.chain())
                    .setKey(context.dependencies().unsealer().open(row, held.key())));
        });
    }

    @Override
    public void opened(AgentSession session, Register register) {
        forgetWithdrawnBalancers(session.node());
    }

    /** The worker may have rebooted, so its load balancers must report before they are offered again. */
    private void forgetWithdrawnBalancers(String node) {
        for (var balancer : context.resources().list(Type.LOAD_BALANCER)) {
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
        return new ObservedBalancer(
                node,
                ObservedStatusRows.state(reported),
                why,
                reported.getMembersList().stream()
                        .limit(MAX_MEMBERS)
                        .filter(m -> m.getInstance().length() <= FieldChecks.MAX_ID)
                        .collect(toMap(
                                MemberStatus::getInstance,
                                LoadBalancerAssignments::health,
                                (first, second) -> second)));
    }

    private static Health health(MemberStatus member) {
        if (member.getIdle()) {
            return Health.IDLE;
        }
        return member.getUp() ? Health.UP : Health.DOWN;
    }
}
