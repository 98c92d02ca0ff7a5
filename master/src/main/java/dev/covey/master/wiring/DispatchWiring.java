package dev.covey.master.wiring;

import dev.covey.master.cluster.certificates.ClusterTrust;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.cluster.certificates.NodeCertificateSessions;
import dev.covey.master.cluster.deletion.NodeDismissal;
import dev.covey.master.cluster.exposure.SubscriptionAssigner;
import dev.covey.master.cluster.files.ConfigRevisionSender;
import dev.covey.master.cluster.firewall.FirewallAssigner;
import dev.covey.master.cluster.membership.MemberAdmission;
import dev.covey.master.cluster.membership.MemberSessions;
import dev.covey.master.cluster.membership.NodeAddresses;
import dev.covey.master.elastic.LoadBalancerAssignments;
import dev.covey.master.elastic.MemberPortAssigner;
import dev.covey.master.guests.instances.GuestEgressAssigner;
import dev.covey.master.guests.instances.InstanceAssignments;
import dev.covey.master.guests.instances.OwnDiskReports;
import dev.covey.master.guests.instances.SegmentAssignments;
import dev.covey.master.guests.instances.SingletonLeaseGranter;
import dev.covey.master.guests.migration.EvacuationBarrier;
import dev.covey.master.guests.migration.MigrationWatcher;
import dev.covey.master.guests.volumes.VolumeAssignments;
import dev.covey.master.guests.volumes.VolumeCopyReports;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.DispatchFeatures;
import dev.covey.master.vpn.ChainRefresher;
import dev.covey.master.vpn.InboundAssignments;
import dev.covey.master.vpn.OldLinkPlanner;
import dev.covey.master.vpn.ProbeCoordinator;
import dev.covey.master.vpn.devices.AddressArbiter;
import dev.covey.master.vpn.users.UserAssigner;
import dev.covey.master.vpn.users.UserCatalog;
import dev.covey.model.Kind;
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
                    List.of(Kind.INBOUND, Kind.VOLUME),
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
