package dev.covey.master.wiring;

import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.cluster.certificates.NodeCertificateSessions;
import dev.covey.master.cluster.deletion.NodeDismissal;
import dev.covey.master.cluster.files.ConfigRevisionSender;
import dev.covey.master.cluster.firewall.FirewallAssigner;
import dev.covey.master.cluster.membership.MemberAdmission;
import dev.covey.master.cluster.membership.MemberSessions;
import dev.covey.master.cluster.membership.NodeAddresses;
import dev.covey.master.elastic.balancers.LoadBalancerAssignments;
import dev.covey.master.elastic.balancers.MemberPortAssigner;
import dev.covey.master.guests.instances.InstanceAssignments;
import dev.covey.master.guests.instances.status.OwnDiskReports;
import dev.covey.master.guests.instances.status.SingletonLeaseGranter;
import dev.covey.master.guests.migration.EvacuationBarrier;
import dev.covey.master.guests.migration.MigrationWatcher;
import dev.covey.master.guests.networks.GuestEgressAssigner;
import dev.covey.master.guests.networks.SegmentAssignments;
import dev.covey.master.guests.volumes.VolumeAssignments;
import dev.covey.master.guests.volumes.VolumeCopyReports;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.DispatchFeatures;
import dev.covey.master.vpn.assignments.UserAssigner;
import dev.covey.master.vpn.assignments.UserCatalog;
import dev.covey.master.vpn.devices.AddressArbiter;
import dev.covey.master.vpn.inbounds.ChainRefresher;
import dev.covey.master.vpn.inbounds.InboundAssignments;
import dev.covey.master.vpn.listeners.OldLinkPlanner;
import dev.covey.master.vpn.listeners.SubscriptionAssigner;
import dev.covey.master.vpn.probes.ProbeCoordinator;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.vpn.VpnKinds;
import java.util.List;
import java.util.function.Predicate;

/** Lists the features that take part in the agent protocol. */
public final class DispatchWiring {

    private DispatchWiring() {}

    /**
     * Returns new features for one leader term.
     *
     * @param group whether a node may still be a Raft member
     */
    public static DispatchFeatures features(
            SecretUnsealer unsealer, NodeCertificateIssuer issuer, Predicate<String> group) {
        UserCatalog users = new UserCatalog(unsealer);
        return new DispatchFeatures(users, ClusterTrust.ROW, MemberAdmission::new, context -> {
            NodeAddresses addresses = new NodeAddresses(
                    context,
                    List.of(VpnKinds.INBOUND, GuestKinds.VOLUME),
                    (resources, node) -> new OldLinkPlanner(resources, node).publicPorts());
            // This is the order of the watches, of the messages after a welcome and of the rows in a commit.
            return List.of(
                    addresses,
                    new UserAssigner(context, users),
                    new InboundAssignments(unsealer, addresses::current),
                    new ChainRefresher(context),
                    new InstanceAssignments(context),
                    new SingletonLeaseGranter(context),
                    new GuestEgressAssigner(context, addresses::current),
                    new LoadBalancerAssignments(context),
                    new MemberPortAssigner(context),
                    new SegmentAssignments(),
                    new VolumeAssignments(unsealer),
                    new VolumeCopyReports(context),
                    new OwnDiskReports(context),
                    new MemberSessions(context, group),
                    new NodeCertificateSessions(context, issuer),
                    new MigrationWatcher(context),
                    new EvacuationBarrier(context),
                    new ProbeCoordinator(context),
                    new AddressArbiter(
                            context.now(),
                            (user, node) ->
                                    users.addressLimit(user, context.catalog().node(node))),
                    new FirewallAssigner(context),
                    new SubscriptionAssigner(context),
                    new ConfigRevisionSender(context),
                    new NodeDismissal(context));
        });
    }
}
