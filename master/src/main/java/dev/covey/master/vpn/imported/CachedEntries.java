package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the changes that break the server entries which apps have cached from another panel. Some users hold only
 * such an entry and no subscription, so they would never recover. Pure and thread-safe.
 */
public final class CachedEntries {
    /** Asks before an update breaks them. Deleting an inbound needs no second confirmation. */
    public static final DataLossRule RULE = new DataLossRule(VpnKinds.INBOUND, CachedEntries::losses);

    /** The importer puts this label on the inbounds that a panel had. */
    private static final String PANEL_LABEL = "panel";

    private CachedEntries() {}

    /** Returns a sentence for the plan of a deletion, if apps may have imported entries for the inbound. */
    public static Stream<String> ofDeletion(Resource<InboundSpec, ?> inbound, Resources resources) {
        return warning(inbound, "it is deleted", resources);
    }

    private static Stream<String> losses(String id, Resources before, Resources after) {
        var old = before.getIfReadable(VpnKinds.INBOUND, id);
        var next = after.getIfReadable(VpnKinds.INBOUND, id);
        return old.isEmpty() || next.isEmpty()
                ? Stream.empty()
                : cause(old.get().spec(), next.get().spec())
                        .or(() -> disabled(old.get().spec(), next.get().spec(), after))
                        .stream()
                        .flatMap(cause -> warning(old.get(), cause, before));
    }

    /** The inbounds of a panel that has been stopped are meant to close. */
    private static Optional<String> disabled(InboundSpec old, InboundSpec next, Resources resources) {
        return Optional.of("it is disabled")
                .filter(_ -> old.settings().enabled()
                        && !next.settings().enabled()
                        && resources.stream(VpnKinds.PANEL)
                                .anyMatch(panel -> panel.spec().enabled()
                                        && resources
                                                .view()
                                                .get(PanelIndex.routeRow(panel.id(), old.route()))
                                                .isPresent()));
    }

    private static Optional<String> cause(InboundSpec old, InboundSpec next) {
        InboundSettings was = old.settings();
        InboundSettings now = next.settings();
        return Stream.of(
                        Map.entry(
                                "it leaves the route on which their secrets are valid",
                                was.route().equals(now.route())),
                        Map.entry("its port changes", was.port() == now.port()),
                        Map.entry("its path changes", was.stack().equals(now.stack())),
                        Map.entry("it loses a server name", now.acceptedNames().containsAll(was.acceptedNames())),
                        Map.entry("its key changes", old.publicKey().equals(next.publicKey())),
                        Map.entry("it loses a short id", next.shortIds().containsAll(old.shortIds())),
                        Map.entry(
                                "its certificate becomes self-signed",
                                was.tls().selfSigned() || !now.tls().selfSigned()),
                        Map.entry(
                                "the settings of its transport change",
                                now.connection().serves(was.connection())))
                .filter(unchanged -> !unchanged.getValue())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static Stream<String> warning(Resource<InboundSpec, ?> inbound, String cause, Resources resources) {
        boolean inUse = inbound.meta().labels().containsKey(PANEL_LABEL)
                && resources.view().ids(VpnKinds.PANEL).stream()
                        .filter(panel -> resources
                                .view()
                                .get(PanelIndex.routeRow(panel, inbound.spec().route()))
                                .isPresent())
                        .flatMap(panel -> PanelIndex.users(resources, panel))
                        .anyMatch(user ->
                                user.spec().imported().orElseThrow().secrets().count() > 0);
        return inUse
                ? Stream.of(
                        "The imported server entries that apps have cached for inbound '%s' stop working, because %s."
                                .formatted(inbound.name(), cause))
                : Stream.empty();
    }
}
