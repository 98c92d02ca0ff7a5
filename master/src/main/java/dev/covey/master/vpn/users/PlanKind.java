package dev.covey.master.vpn.users;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.PlanSpec;
import dev.covey.model.vpn.VpnKinds;
import java.util.List;

/** Plans, the named sets of settings for VPN users. */
public final class PlanKind {

    private PlanKind() {}

    /** Returns the declaration. */
    public static ResourceKind<PlanSpec, NoStatus> declare() {
        return ResourceKind.of(VpnKinds.PLAN, UserPlanView.class, UserPlanView::of)
                // Generated clients cannot tell a path variable "plan" from the query parameter for dry runs.
                .at(ApiEndpoint.SELF + "/plans", "{userPlan}")
                .openToResellers()
                .settings(ResourceSettings.of(PlanSpec.class))
                .afterCreation("Use it with: covey user create NAME --on-plan %s")
                .delete("Deletes a plan that has no users.")
                .columns(
                        "Manages plans (shared settings of VPN users).",
                        Column.of("Limit", "dataLimitBytes", ValueFormat.TRAFFIC)
                                .orElse("none"),
                        Column.of("Reset", "reset").orElse("never"),
                        Column.of("Duration", "durationSeconds", ValueFormat.SECONDS)
                                .orElse("none"),
                        Column.of("Devices", "deviceLimit").orElse("any"),
                        Column.of("Routes", "routeNames").orElse("all"));
    }

    /** A plan as the API returns it. */
    public record UserPlanView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields PlanSpec spec,
            List<String> routeNames) {

        /** Builds the view of a stored resource. */
        public static UserPlanView of(Resource<?, ?> resource, PlanSpec spec, ViewContext context) {
            return new UserPlanView(ResourceHeader.of(resource), spec, RouteKind.names(spec.routes(), context));
        }
    }
}
