package dev.covey.dist.node;

import dev.covey.dist.directory.DataDirectory;
import dev.covey.dist.directory.NodeFile;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.ca.Authority;
import dev.covey.pki.ca.CertificateOrder;
import dev.covey.pki.identity.Credentials;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.identity.Renewal;
import dev.covey.pki.tls.LiveCredentials;
import dev.covey.pki.x509.Authorities;
import dev.covey.pki.x509.IpAddress;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.ids.Ids;
import dev.covey.runtime.time.Clock;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Who this node is: its keys and certificates on disk, renewed while it runs. A master renews its
 * own, so that a cluster of one that was off for a month comes back by itself. Safe from any
 * thread.
 */
final class Identity {

    private static final Duration SERVER_LIFE = Duration.ofDays(30);

    private final IdentityDirectory directory;
    private final NodeFile node;
    private final Clock clock;
    private final Ids ids;
    private final MasterKeyFiles masterKeyFiles;
    private volatile Optional<MasterKeys> masterKeys;
    private final LiveCredentials member;
    private volatile NodeIdentity current;
    private volatile Authorities told;
    private volatile List<X509Certificate> console = List.of();

    Identity(DataDirectory data, NodeFile node, Clock clock, Ids ids) {
        this.directory = new IdentityDirectory(data.pki());
        this.node = node;
        this.clock = clock;
        this.ids = ids;
        this.current = directory.load().orElseThrow(() -> missing(data));
        this.masterKeyFiles = new MasterKeyFiles(data.pki());
        this.told = current.authorities();
        List<P256Key> keys =
                Stream.concat(Stream.of(current.key()), directory.madeKey().stream()).toList();
        this.masterKeys = masterKeyFiles.load(keys, current.authorities());
        this.member = new LiveCredentials(current.credentials());
        renewOwn();
    }

    private static ProblemException missing(DataDirectory data) {
        return new ProblemException(
                new Problem.Failed(
                        "identity_missing",
                        "Expected the node's key and certificate in %s, but they are not there."
                                        .formatted(data.pki())
                                + " Restore the directory, or join this machine again."));
    }

    /** The node's identity as it is now. */
    NodeIdentity current() {
        return current;
    }

    /** The authorities that this node believes. */
    Authorities authorities() {
        return current.authorities();
    }

    /** What this node shows to members; swapped when it is renewed. */
    LiveCredentials member() {
        return member;
    }

    /** The keys that only masters have. */
    MasterKeys masterKeys() {
        return masterKeys.orElseThrow(
                () ->
                        new ProblemException(
                                new Problem.Failed(
                                        "master_keys_missing",
                                        "Expected the master keys in this data directory, but they are missing. Join this machine again as a master.")));
    }

    /** Whether this node holds the keys that only masters have. */
    boolean holdsMasterKeys() {
        return masterKeys.isPresent();
    }

    /** Takes the keys of a master, encrypted to this node's key. */
    synchronized void becomeMaster(byte[] box) {
        MasterKeys keys = MasterKeys.unwrap(box, current.key(), current.authorities());
        masterKeyFiles.store(keys, current.key());
        masterKeys = Optional.of(keys);
    }

    /** Gives up the keys of a master, if it holds them. */
    synchronized void forgetMasterKeys() {
        masterKeyFiles.wipe();
        masterKeys = Optional.empty();
    }

    /** The key of the HTTPS port. It stays the same when the node changes its role. */
    P256Key serverKey() {
        return directory.serverKey();
    }

    /** The key that is to take the place of this node's; the same until it has. */
    P256Key nextKey() {
        return directory.nextKey();
    }

    /** Takes a renewed certificate, which may be for the next key. */
    synchronized void renewed(List<X509Certificate> chain, Authorities authorities) {
        P256Key key =
                directory
                        .madeKey()
                        .filter(next -> next.publicKey().equals(chain.getFirst().getPublicKey()))
                        .orElse(current.key());
        if (!key.equals(current.key())) {
            masterKeys.ifPresent(keys -> masterKeyFiles.store(keys, key));
        }
        told = authorities;
        take(current.renewed(key, chain, needed(chain.getFirst(), authorities)));
    }

    /** Believes these authorities, and until it stands on them those that it stands on now. */
    synchronized void believe(Authorities authorities) {
        told = authorities;
        Authorities all = needed(current.certificate(), authorities);
        if (!all.equals(current.authorities())) {
            take(current.renewed(current.chain(), all));
        }
    }

    /** On a master: issues by another authority from now on. */
    synchronized void issueBy(Authority next) {
        MasterKeys keys = new MasterKeys(next, masterKeys().sealKeys());
        // In this order, so that the key on the disk is always that of one which is believed.
        take(current.renewed(current.chain(), current.authorities().with(next.certificate())));
        masterKeyFiles.store(keys, current.key());
        masterKeys = Optional.of(keys);
        believe(told);
    }

    private void take(NodeIdentity next) {
        directory.store(next);
        current = next;
        member.swap(next.credentials());
    }

    private Authorities needed(X509Certificate own, Authorities next) {
        Authorities signed =
                next.signerOf(own).isPresent()
                        ? next
                        : current.authorities().signerOf(own).map(next::with).orElse(next);
        return masterKeys.map(keys -> signed.with(keys.authority().certificate())).orElse(signed);
    }

    /** Whether the certificate is from the authority that issues now. */
    boolean isFromIssuing() {
        return current.certificate()
                .getIssuerX500Principal()
                .equals(told.current().getSubjectX500Principal());
    }

    /** On a master: whether a certificate is from the authority by which it issues. */
    boolean issued(X509Certificate certificate) {
        X509Certificate authority = masterKeys().authority().certificate();
        return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    }

    /** What a master shows to clients; empty on others. */
    List<X509Certificate> console() {
        return console;
    }

    /** Says what a master shows to clients. */
    void consoleShows(List<X509Certificate> certificates) {
        if (!certificates.equals(console)) {
            console = List.copyOf(certificates);
        }
    }

    /** On a master: renews the node's own certificate if that is due. */
    void renewOwn() {
        if (masterKeys.isEmpty() || !Renewal.due(current.certificate(), clock)) {
            return;
        }
        CertificateOrder order =
                CertificateOrder.node(
                        node.clusterId(),
                        node.nodeId(),
                        current.key().publicKey(),
                        Set.of(),
                        Set.of());
        renewed(masterKeys().authority().issue(order, clock.instant(), ids::secret), told);
    }

    /**
     * On a master: a new certificate for the port of console and API; its key stays.
     *
     * @param hosts names and addresses under which it is dialled
     */
    Credentials server(Set<String> hosts) {
        P256Key serverKey = directory.serverKey();
        Set<String> names = new HashSet<>(Set.of("localhost"));
        Set<String> addresses = new HashSet<>(Set.of("127.0.0.1", "::1"));
        hosts.forEach(host -> (IpAddress.is(host) ? addresses : names).add(host));
        CertificateOrder order =
                new CertificateOrder(
                        PeerName.server(node.clusterId(), node.nodeId()),
                        serverKey.publicKey(),
                        names,
                        addresses,
                        SERVER_LIFE);
        return new Credentials(
                serverKey.privateKey(),
                masterKeys().authority().issue(order, clock.instant(), ids::secret));
    }
}
