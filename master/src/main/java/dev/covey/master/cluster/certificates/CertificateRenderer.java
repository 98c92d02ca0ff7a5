package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.master.cluster.certificates.ObservedCertificates.Use;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the cluster's certificates as API JSON: CAs first, then console and node certificates by name. */
public record CertificateRenderer(Resources resources, Instant now) {

    private record Shown(Item item, String node, String name, boolean revoked) {}

    /** Returns all certificates. */
    public List<CertificateView> all() {
        Map<String, Shown> byFingerprint = new LinkedHashMap<>();
        ClusterTrust.of(resources.view()).stream()
                .flatMap(trust -> trust.retired().stream())
                .map(Item::of)
                .forEach(item -> byFingerprint.put(item.fingerprint(), authority(item, true)));
        for (StoreRow row : resources.view().list(ObservedCertificates.PREFIX)) {
            ObservedCertificates held = ObservedCertificates.read(row);
            boolean gone = !resources.exists(CoreKinds.NODE, row.id());
            String name =
                    resources.get(CoreKinds.NODE, row.id()).map(n -> n.name()).orElse(held.name());
            for (Item item : held.items()) {
                Shown shown =
                        item.use() == Use.AUTHORITY ? authority(item, false) : new Shown(item, row.id(), name, gone);
                byFingerprint.putIfAbsent(item.fingerprint() + key(shown), shown);
            }
        }
        List<Shown> all = new ArrayList<>(byFingerprint.values());
        all.sort(Comparator.comparing((Shown shown) -> shown.item().use())
                .reversed()
                .thenComparing(Shown::name));
        return all.stream().map(this::shape).toList();
    }

    /** Several masters may serve the same purchased certificate. */
    private static String key(Shown shown) {
        return shown.node().isEmpty() ? "" : "/" + shown.node();
    }

    private static Shown authority(Item item, boolean revoked) {
        return new Shown(item, "", "", revoked);
    }

    private CertificateView shape(Shown shown) {
        Item item = shown.item();
        return new CertificateView(
                item.use(),
                shown.node(),
                shown.name(),
                item.subject(),
                item.issuer(),
                item.issuedAt(),
                item.expiresAt(),
                item.keyPin(),
                item.fingerprint(),
                shown.revoked() ? CertificateValidity.REVOKED : CertificateValidity.of(item, now));
    }

    /** A certificate as the API returns it. */
    public record CertificateView(
            Use use,
            String node,
            String name,
            String subject,
            String issuer,
            Instant issuedAt,
            Instant expiresAt,
            String keyPin,
            String fingerprint,
            CertificateValidity state) {}
}
