package dev.covey.master.wiring;

import dev.covey.master.cluster.ClusterView;
import dev.covey.master.cluster.administrators.AdminView;
import dev.covey.master.cluster.administrators.AuditView;
import dev.covey.master.cluster.administrators.StoredSessionView;
import dev.covey.master.cluster.administrators.TokenView;
import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.cluster.membership.JoinStringView;
import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.cluster.notifications.EventView;
import dev.covey.master.elastic.DomainView;
import dev.covey.master.elastic.LoadBalancerView;
import dev.covey.master.elastic.openstack.CloudView;
import dev.covey.master.guests.backups.RepositoryEndpoints.RepositoryView;
import dev.covey.master.guests.instances.FlavorKind.FlavorView;
import dev.covey.master.guests.instances.ImageView;
import dev.covey.master.guests.instances.InstanceView;
import dev.covey.master.guests.instances.KeypairKind.KeypairView;
import dev.covey.master.guests.instances.NetworkKind.NetworkView;
import dev.covey.master.guests.instances.SegmentView;
import dev.covey.master.guests.secrets.SecretView;
import dev.covey.master.guests.volumes.PoolView;
import dev.covey.master.guests.volumes.VolumeView;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.vpn.InboundView;
import dev.covey.master.vpn.PlanKind;
import dev.covey.master.vpn.RouteKind.RouteView;
import dev.covey.master.vpn.UserKind.UserView;
import dev.covey.master.vpn.imported.PanelView;
import dev.covey.master.vpn.split.SplitListKind;
import dev.covey.model.AdminSpec;
import dev.covey.model.AuditSpec;
import dev.covey.model.CloudSpec;
import dev.covey.model.ClusterSpec;
import dev.covey.model.DomainSpec;
import dev.covey.model.EventSpec;
import dev.covey.model.FlavorSpec;
import dev.covey.model.ImageSpec;
import dev.covey.model.InboundSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.JoinStringSpec;
import dev.covey.model.KeypairSpec;
import dev.covey.model.LoadBalancerSpec;
import dev.covey.model.NetworkSpec;
import dev.covey.model.NodeSpec;
import dev.covey.model.OperationSpec;
import dev.covey.model.PanelSpec;
import dev.covey.model.PlanSpec;
import dev.covey.model.PoolSpec;
import dev.covey.model.RepositorySpec;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.RouteSpec;
import dev.covey.model.SecretSpec;
import dev.covey.model.SegmentSpec;
import dev.covey.model.SessionSpec;
import dev.covey.model.SplitListSpec;
import dev.covey.model.TokenSpec;
import dev.covey.model.UserSpec;
import dev.covey.model.VolumeSpec;

/** Selects the API view for each kind of resource. A kind without a view does not compile. */
public record ResourceViews(LinkedClusterCache linkedClusters) implements ViewContext.Factory {
    @Override
    public Record view(Resource<?, ?> resource, ViewContext context) {
        ResourceSpec stored = resource.spec();
        return switch (stored) {
            case ClusterSpec spec -> ClusterView.of(resource, spec, context, linkedClusters.of(resource.id()));
            case NodeSpec spec -> NodeView.of(resource, spec, context);
            case JoinStringSpec spec -> JoinStringView.of(resource, spec);
            case InboundSpec spec -> InboundView.of(resource, spec, context);
            case SplitListSpec spec -> SplitListKind.SplitListView.of(resource, spec);
            case RouteSpec spec -> RouteView.of(resource, spec, context);
            case UserSpec spec -> UserView.of(resource, spec, context);
            case PlanSpec spec -> PlanKind.UserPlanView.of(resource, spec, context);
            case PanelSpec spec -> PanelView.of(resource, spec, context);
            case ImageSpec spec -> ImageView.of(resource, spec);
            case FlavorSpec spec -> new FlavorView(ResourceHeader.of(resource), spec);
            case CloudSpec spec -> CloudView.of(resource, spec);
            case KeypairSpec spec -> new KeypairView(ResourceHeader.of(resource), spec);
            case SecretSpec spec -> SecretView.of(resource, spec, context);
            case DomainSpec spec -> DomainView.of(resource, spec, context);
            case NetworkSpec spec -> NetworkView.of(resource, spec, context);
            case SegmentSpec spec -> SegmentView.of(resource, spec);
            case InstanceSpec spec -> InstanceView.of(resource, spec, context);
            case VolumeSpec spec -> VolumeView.of(resource, spec, context);
            case RepositorySpec spec -> RepositoryView.of(resource, spec, context);
            case PoolSpec spec -> PoolView.of(resource, spec, context);
            case LoadBalancerSpec spec -> LoadBalancerView.of(resource, spec, context);
            case OperationSpec spec -> OperationView.of(resource, spec);
            case EventSpec spec -> EventView.of(resource, spec);
            case AdminSpec spec ->
                AdminView.of(resource, spec, context.resources().view());
            case TokenSpec spec -> TokenView.of(resource, spec, context);
            case AuditSpec spec -> AuditView.of(resource, spec);
            case SessionSpec spec -> StoredSessionView.of(resource, spec);
        };
    }
}
