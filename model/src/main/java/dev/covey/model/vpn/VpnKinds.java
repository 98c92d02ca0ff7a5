package dev.covey.model.vpn;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.TypedKind;
import dev.covey.model.cluster.CoreKinds;
import java.util.List;

/** The kinds of resources that the VPN stores. */
public final class VpnKinds {
    public static final TypedKind<InboundSpec, InboundStatus> INBOUND = new TypedKind<>(
                    "inbound", "inbounds", InboundSpec.class, InboundStatus.class, Kind.Trait.CLAIMS)
            .partOf(CoreKinds.NODE);
    public static final TypedKind<SplitListSpec, SplitListStatus> SPLIT_LIST =
            new TypedKind<>("split-list", "split-lists", SplitListSpec.class, SplitListStatus.class);
    public static final TypedKind<RouteSpec, RouteStatus> ROUTE =
            new TypedKind<>("route", "routes", RouteSpec.class, RouteStatus.class);
    public static final TypedKind<UserSpec, UserStatus> USER =
            new TypedKind<>("user", "users", UserSpec.class, UserStatus.class, Kind.Trait.NUMEROUS);
    public static final TypedKind<PlanSpec, NoStatus> PLAN =
            new TypedKind<>("plan", "plans", PlanSpec.class, NoStatus.class);
    public static final TypedKind<PanelSpec, NoStatus> PANEL =
            new TypedKind<>("panel", "panels", PanelSpec.class, NoStatus.class, Kind.Trait.CLAIMS);

    public static final TypedKind<ExitSpec, ExitStatus> EXIT =
            new TypedKind<>("exit", "exits", ExitSpec.class, ExitStatus.class);

    /** All kinds of this class. */
    public static final List<Kind> ALL = List.of(INBOUND, SPLIT_LIST, ROUTE, USER, PLAN, PANEL, EXIT);

    private VpnKinds() {}
}
