package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.net.HostLiterals;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.wire.v1.PanelItem;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The imported subscription URLs that this node answers at the moment, and their certificates. Thread-safe. */
public final class ImportedUrlTable {
    private final InstantSource clock;
    private List<PanelItem> panels = List.of();
    private volatile List<ImportedUrlAddress> addresses = List.of();

    /** Creates an empty table, which {@link ImportedUrlListeners} fills. */
    public ImportedUrlTable(InstantSource clock) {
        this.clock = clock;
    }

    synchronized List<ImportedUrlAddress> update(List<PanelItem> now) {
        if (!now.equals(panels)) {
            addresses = now.stream().flatMap(ImportedUrlAddress::of).toList();
            panels = now;
        }
        return addresses;
    }

    /**
     * Returns the certificate of the panel that has a host, unless it has expired.
     *
     * @param serverName empty for a client that connects to an IP address
     */
    public Optional<TlsCredentials> certificate(String serverName) {
        return addresses.stream()
                .filter(each -> serverName.isEmpty()
                        ? HostLiterals.isAddress(each.url().host())
                        : each.url().hasHost(serverName))
                .flatMap(each -> each.certificate().stream())
                .filter(each -> each.certificate().getNotAfter().toInstant().isAfter(clock.instant()))
                .findFirst();
    }

    /**
     * Returns what a request would ask of each panel on a listener. Panels answer under any host name, so the name only
     * chooses among them.
     */
    List<SubscriptionRequest> read(ApiRequest request, Predicate<ImportedUrlAddress> onListener) {
        List<ImportedUrlAddress> fitting = addresses.stream()
                .filter(onListener)
                .filter(each -> each.read(request).isPresent())
                .toList();
        List<ImportedUrlAddress> named = fitting.stream()
                .filter(each -> each.url().hasHost(host(request)))
                .toList();
        Map<String, SubscriptionRequest> byToken = new LinkedHashMap<>();
        (named.isEmpty() ? fitting : named)
                .forEach(each -> each.read(request).ifPresent(asked -> byToken.putIfAbsent(asked.token(), asked)));
        return List.copyOf(byToken.values());
    }

    private static String host(ApiRequest request) {
        return request.header("Host").orElse("").replaceAll(":\\d+$|[\\[\\]]", "");
    }
}
