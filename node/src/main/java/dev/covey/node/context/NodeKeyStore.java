package dev.covey.node.context;

import dev.covey.model.net.HostLiterals;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.IdentityDirectory;
import dev.covey.pki.identity.MasterKeyFiles;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The node's keys and certificates on disk, renewed while it runs. A master renews its own certificate, so that a
 * single-node cluster that was off for a month recovers by itself. Safe from any thread.
 */
public final class NodeKeyStore {

    private static final Duration SERVER_LIFE = Duration.ofDays(30);

    private final IdentityDirectory directory;
    private final NodeFile node;
    private final Clock clock;
    private final IdGenerator ids;
    private final MasterKeyFiles masterKeyFiles;
    private volatile Optional<MasterKeys> masterKeys;
    private final ReloadableCredentials member;
    private volatile NodeIdentity current;
    private volatile TrustBundle lastBundle;
    private volatile TrustBundle everTrusted;
    private volatile List<X509Certificate> console = List.of();

    public NodeKeyStore(DataDirectory data, NodeFile node, Clock clock, IdGenerator ids) {
        this.directory = new IdentityDirectory(data.pki());
        this.node = node;
        this.clock = clock;
        this.ids = ids;
        this.current = directory.require();
        this.masterKeyFiles = new MasterKeyFiles(data.pki());
        this.lastBundle = current.authorities();
        this.everTrusted = directory.withFormer(current.authorities());
        List<P256Key> keys = Stream.concat(Stream.of(current.key()), directory.pendingKey().stream())
                .toList();
        this.masterKeys = masterKeyFiles.load(keys, current.authorities());
        this.member = new ReloadableCredentials(current.credentials());
        renewOwn();
    }

    /** The node's identity as it is now. */
    public NodeIdentity current() {
        return current;
    }

    /** Returns the CAs that this node trusts. */
    public TrustBundle authorities() {
        return current.authorities();
    }

    /** Returns those and the replaced ones, by which a client that has missed a rotation still names the cluster. */
    public TrustBundle everTrusted() {
        return everTrusted;
    }

    /** Returns the credentials presented to other nodes, which are swapped on renewal. */
    public ReloadableCredentials member() {
        return member;
    }

    /** The keys that only masters have. */
    public MasterKeys masterKeys() {
        return masterKeys.orElseThrow(masterKeyFiles::missing);
    }

    /** Whether this node holds the keys that only masters have. */
    public boolean holdsMasterKeys() {
        return masterKeys.isPresent();
    }

    /** Stores the master keys, which arrive encrypted to this node's key. A master takes only the sealing keys. */
    public synchronized void receiveMasterKeys(byte[] box) {
        MasterKeys keys = MasterKeys.unwrap(box, current.key(), current.authorities());
        if (masterKeys.isPresent()) {
            changeSealKeys(own -> own.replacedBy(keys.sealKeys()));
        } else {
            store(keys);
        }
    }

    /** Replaces a master's sealing keys. They are on the disk before they are used. */
    public synchronized void changeSealKeys(UnaryOperator<SealKeys> change) {
        store(new MasterKeys(masterKeys().authority(), change.apply(masterKeys().sealKeys())));
    }

    private void store(MasterKeys keys) {
        masterKeyFiles.store(keys, current.key());
        masterKeys = Optional.of(keys);
    }

    /** Erases the master keys, if present. */
    public synchronized void forgetMasterKeys() {
        masterKeyFiles.wipe();
        masterKeys = Optional.empty();
    }

    /** The key of the HTTPS port. It stays the same when the node changes its role. */
    public P256Key serverKey() {
        return directory.serverKey();
    }

    /** Returns the replacement key, which stays the same until the rotation completes. */
    public P256Key nextKey() {
        return directory.nextKey();
    }

    /** Installs a renewed certificate, which may be for the replacement key. */
    public synchronized void renewed(List<X509Certificate> chain, TrustBundle bundle) {
        P256Key key = directory
                .pendingKey()
                .filter(next -> next.publicKey().equals(chain.getFirst().getPublicKey()))
                .orElse(current.key());
        if (!key.equals(current.key())) {
            masterKeys.ifPresent(keys -> masterKeyFiles.store(keys, key));
        }
        lastBundle = bundle;
        take(current.renewed(key, chain, needed(chain.getFirst(), bundle)));
    }

    /** Trusts these CAs, plus any that this node's certificate or master keys still depend on. */
    public synchronized void trust(TrustBundle bundle) {
        lastBundle = bundle;
        TrustBundle all = needed(current.certificate(), bundle);
        if (!all.equals(current.authorities())) {
            take(current.renewed(current.chain(), all));
        }
    }

    /** Switches a master to another issuing CA. */
    public synchronized void issueBy(CertificateAuthority next) {
        MasterKeys keys = new MasterKeys(next, masterKeys().sealKeys());
        // This order ensures that the key on disk always belongs to a trusted CA.
        take(current.renewed(current.chain(), current.authorities().with(next.certificate())));
        store(keys);
        trust(lastBundle);
    }

    private void take(NodeIdentity next) {
        directory.store(next);
        current = next;
        everTrusted = directory.withFormer(next.authorities());
        member.swap(next.credentials());
    }

    private TrustBundle needed(X509Certificate own, TrustBundle next) {
        TrustBundle signed = next.signerOf(own).isPresent()
                ? next
                : current.authorities().signerOf(own).map(next::with).orElse(next);
        return masterKeys
                .map(keys -> signed.with(keys.authority().certificate()))
                .orElse(signed);
    }

    /** Returns true if the current issuing CA signed the node's certificate. */
    public boolean isFromIssuing() {
        return current.certificate()
                .getIssuerX500Principal()
                .equals(lastBundle.current().getSubjectX500Principal());
    }

    /** Returns true if this master's issuing CA signed the certificate. */
    public boolean issued(X509Certificate certificate) {
        X509Certificate authority = masterKeys().authority().certificate();
        return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    }

    /** Returns the certificates that a master serves to clients; empty on other nodes. */
    public List<X509Certificate> console() {
        return console;
    }

    /** Records the certificates that a master serves to clients. */
    public void consoleShows(List<X509Certificate> certificates) {
        if (!certificates.equals(console)) {
            console = List.copyOf(certificates);
        }
    }

    /** On a master: renews the node's own certificate if that is due. */
    public void renewOwn() {
        if (masterKeys.isEmpty() || !RenewalSchedule.due(current.certificate(), clock)) {
            return;
        }
        if (!clock.instant().isBefore(authorityEnd())) {
            return; // a clock that is years ahead must not keep the master from starting
        }
        CertificateTemplate order = CertificateTemplate.node(
                node.clusterId(), node.nodeId(), current.key().publicKey(), Set.of(), Set.of());
        renewed(masterKeys().authority().issue(order, clock.instant(), ids::secret), lastBundle);
    }

    private Instant authorityEnd() {
        return masterKeys().authority().certificate().getNotAfter().toInstant();
    }

    /**
     * Issues a master's console and API certificate, reusing its key.
     *
     * @param hosts the names and addresses that clients connect to
     * @param earliest the earliest time that may be the right one
     * @param latest the latest such time
     */
    public TlsCredentials server(Set<String> hosts, Instant earliest, Instant latest) {
        Instant until = Collections.min(List.of(latest.plus(SERVER_LIFE), authorityEnd()));
        Instant from = Collections.max(List.of(earliest, until.minus(CertificateAuthority.LIFE)));
        Duration life = Collections.max(List.of(SERVER_LIFE, Duration.between(from, until)));
        P256Key serverKey = directory.serverKey();
        Set<String> names = new HashSet<>(Set.of("localhost"));
        Set<String> addresses = new HashSet<>(Set.of("127.0.0.1", "::1"));
        hosts.forEach(host -> (HostLiterals.isAddress(host) ? addresses : names).add(host));
        CertificateTemplate order = new CertificateTemplate(
                PeerName.server(node.clusterId(), node.nodeId()), serverKey.publicKey(), names, addresses, life);
        return new TlsCredentials(
                serverKey.privateKey(), masterKeys().authority().issue(order, from, ids::secret));
    }
}
