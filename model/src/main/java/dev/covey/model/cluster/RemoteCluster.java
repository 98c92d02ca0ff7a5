package dev.covey.model.cluster;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * The addresses and credentials for calling a linked cluster's API.
 *
 * @param addresses the API addresses that an administrator gave, 1-8
 * @param caDigest SHA-256 of its DER-encoded CA certificate, 64 lowercase hexadecimal digits
 * @param token the sealed API token; absent once the cluster is archived and no longer contacted
 * @param tombstone present if it is archived because it was deleted
 * @param adminPassword the sealed first password of a cluster that was created from here, until it has been shown
 * @param discovered what the cluster last said about its nodes and CAs; absent until it has
 */
@Copyable
public record RemoteCluster(
        List<HostPort> addresses,
        String caDigest,
        Optional<SealedSecret> token,
        Optional<ClusterTombstone> tombstone,
        Optional<SealedSecret> adminPassword,
        Optional<ClusterAddresses> discovered)
        implements RemoteClusterBuilder.With {

    private static final int MAX_ADDRESSES = 8;

    public RemoteCluster {
        addresses = List.copyOf(addresses);
        FieldChecks.range("addresses", addresses.size(), 1, MAX_ADDRESSES);
        FieldChecks.that(
                caDigest.matches("[0-9a-f]{64}"),
                "caDigest",
                "sha256: and 64 hexadecimal digits, as printed by 'covey cluster show' on that" + " cluster",
                caDigest);
    }

    /** Returns whether the cluster is archived: still listed, but no longer contacted. */
    public boolean archived() {
        return token.isEmpty();
    }

    /** Returns an archived copy, without the token. */
    public RemoteCluster archive(Optional<ClusterTombstone> deleted) {
        return new RemoteCluster(addresses, caDigest, Optional.empty(), deleted, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that knows the cluster's current nodes and the digest of its issuing CA. */
    public RemoteCluster withDiscovered(ClusterAddresses found, String issuingDigest) {
        return with().caDigest(issuingDigest).discovered(Optional.of(found)).build();
    }

    /** Returns a copy without the first password. */
    public RemoteCluster withoutAdminPassword() {
        return withAdminPassword(Optional.empty());
    }

    /** Returns the addresses of its masters, or the given ones until it has named them. */
    public List<HostPort> masters() {
        return discovered
                .map(ClusterAddresses::masters)
                .filter(all -> !all.isEmpty())
                .orElse(addresses);
    }
}
