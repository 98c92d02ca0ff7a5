package dev.covey.master.cluster.exposure;

import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * A change of the {@link ExposureSettings}; absent fields are unchanged.
 *
 * @param caller the addresses that must stay admitted for the caller to keep access
 */
public record ExposureChange(
        Optional<List<String>> subscriptionUrls,
        Optional<Integer> subscriptionPort,
        Optional<List<String>> consoleNetworks,
        Optional<List<String>> trustedProxies,
        List<InetAddress> caller,
        List<FirewallSource> sources) {

    /** Changes nothing. */
    public static final ExposureChange NONE = new ExposureChange(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), List.of());

    /** Returns the addresses by which a request is admitted; none for root on a master, who always is. */
    public static List<InetAddress> addressesOf(ApiCall call, Resources resources) {
        if (call.caller().actor().name().startsWith(LocalRoot.ACTOR_PREFIX)) {
            return List.of();
        }
        InetAddress origin = ForwardedHeaders.origin(call.request(), resources);
        return call.caller().forwarded()
                ? List.of(origin)
                : List.of(origin, call.request().peer().address());
    }

    /** Returns the new settings. Refuses networks that would lock the caller out. */
    public ExposureSettings applyTo(ExposureSettings old, Resources resources) {
        ExposureSettings next = new ExposureSettings(
                subscriptionUrls.orElse(old.subscriptionUrls()),
                subscriptionPort.orElse(old.subscriptionPort()),
                consoleNetworks.orElse(old.consoleNetworks()),
                trustedProxies.orElse(old.trustedProxies()));
        if (!next.consoleNetworks().isEmpty() && !next.consoleNetworks().equals(old.consoleNetworks())) {
            checkCallerIsListed(ExposureSettings.blocks(next.consoleNetworks()), resources);
        }
        return next;
    }

    private void checkCallerIsListed(List<CidrBlock> networks, Resources resources) {
        for (InetAddress address : caller) {
            FieldChecks.require(
                    ConsoleAccess.isListed(networks, address, () -> new FirewallInventory(resources, sources)),
                    "consoleNetworks",
                    "would lock you out. Add %s, or change the setting as root on a master."
                            .formatted(HostLiterals.text(address)));
        }
    }
}
