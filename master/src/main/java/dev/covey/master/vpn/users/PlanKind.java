package dev.covey.master.vpn.users;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ListFilter;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.PlanSpec;
import dev.covey.model.vpn.VpnKinds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans, the named sets of settings for VPN users. */
public final class PlanKind {

    private PlanKind() {}

    /** Returns the declaration. */
    public static ResourceKind<PlanSpec, NoStatus> declare(UserLists users) {
        return ResourceKind.of(VpnKinds.PLAN, UserPlanView.class, UserPlanView::of)
                // Generated clients cannot tell a path variable "plan" from the query parameter for dry runs.
                .at(ApiEndpoint.SELF + "/plans", "{userPlan}")
                .openToResellers()
                .settings(ResourceSettings.of(PlanSpec.class))
                .updateEffects((plan, context) ->
                        reach(plan, users.all(context.resources(), context.actor(), ListFilter.NONE)))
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

    private static List<String> reach(Resource<PlanSpec, NoStatus> plan, Stream<UserKind.UserView> users) {
        long count = users.filter(user -> user.settings().plan().equals(Optional.of(plan.id())))
                .count();
        return count == 0
                ? List.of()
                : List.of(PluralForms.count(count, "user follows", "users follow")
                        + " this plan, except in the settings that they override.");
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
