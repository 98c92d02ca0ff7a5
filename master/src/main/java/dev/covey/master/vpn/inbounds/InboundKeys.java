package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.identity.CertificateFiles;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.x509.HostNames;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Moves keys and certificates from a request into an inbound's specification. Inbounds that share a handshake have the
 * same keys and certificates. An inbound that joins such a group takes them over, and a change applies to the whole
 * group.
 */
record InboundKeys(StoreSealer seals) {

    private static final Duration SELF_SIGNED_LIFE = Duration.ofDays(3650);

    /** Returns the specification to store, and adds the changes of its siblings to the transaction. */
    InboundSpec complete(InboundSpec requested, ResourceChange change) {
        InboundSettings given = requested.settings();
        InboundSpec spec = requested.withSettings(given.withoutKeys());
        if (given.stack().security() == ProtocolStack.Security.NONE) {
            return spec.withKeys(
                    spec.privateKey(),
                    given.keys().serverKey().map(String::strip).orElse(spec.publicKey()),
                    List.of());
        }
        Optional<InboundSettings> before = change.resources()
                .get(VpnKinds.INBOUND, change.key().id())
                .map(old -> old.spec().settings());
        var joined = siblings(spec, change).stream()
                .findFirst()
                .filter(_ -> before.filter(was -> was.sharesHandshake(given)).isEmpty());
        if (joined.isPresent()) {
            spec = copy(joined.get().spec(), joined.get().key(), spec, change.key());
        }
        boolean otherIssuer = before.filter(
                        was -> was.tls().selfSigned() != given.tls().selfSigned()
                                || !was.tls().acmeDirectory().equals(given.tls().acmeDirectory()))
                .isPresent();
        InboundSpec next = given.stack().security() == ProtocolStack.Security.TLS
                ? spec.withTls(tls(spec, given, otherIssuer, change))
                : reality(spec, given, change.key());
        FieldChecks.require(
                joined.isEmpty()
                        || (next.publicKey().equals(spec.publicKey())
                                && next.shortIds().containsAll(spec.shortIds())),
                "privateKey",
                "and the short ids must be those of the inbound that has this port and server name.");
        if (!next.equals(spec)) {
            share(next, change);
        }
        return next;
    }

    /** Gives the keys of the inbound that is being changed to those that share its handshake. */
    void share(InboundSpec spec, ResourceChange change) {
        for (var other : siblings(spec, change)) {
            change.builder().update(other, other.meta().next(), copy(spec, change.key(), other.spec(), other.key()));
        }
    }

    private static List<Resource<InboundSpec, InboundStatus>> siblings(InboundSpec spec, ResourceChange change) {
        return PortSharingCheck.neighbors(spec.settings(), change.key().id(), change.resources()).stream()
                .filter(other -> spec.settings().sharesHandshake(other.spec().settings()))
                .toList();
    }

    private InboundSpec copy(InboundSpec source, Key from, InboundSpec target, Key to) {
        UnaryOperator<SealedSecret> reseal = secret -> seals.seal(to.specRow(), seals.open(from.specRow(), secret));
        var certificate =
                source.certificate().map(held -> new StoredCertificate(held.chain(), reseal.apply(held.key())));
        return source.tls()
                .map(tls ->
                        target.withTls(new InboundTls(tls.acme(), certificate, tls.selfSigned(), tls.issuedBy(), "")))
                .orElseGet(() ->
                        target.withKeys(reseal.apply(source.privateKey()), source.publicKey(), source.shortIds()));
    }

    private InboundSpec reality(InboundSpec spec, InboundSettings given, Key inbound) {
        List<String> ids = given.keys().shortIds().orElse(spec.shortIds());
        return given.keys()
                .privateKey()
                .map(String::strip)
                .map(RealityKeys::of)
                .filter(keys -> !keys.publicKey().equals(spec.publicKey()))
                .map(keys -> spec.withKeys(seals.seal(inbound.specRow(), keys.privateKey()), keys.publicKey(), ids))
                .orElseGet(() -> spec.withKeys(spec.privateKey(), spec.publicKey(), ids));
    }

    private InboundTls tls(InboundSpec spec, InboundSettings given, boolean otherIssuer, ResourceChange change) {
        String name = given.tls().serverNames().getFirst();
        if (given.keys().certificate().isPresent()) {
            return uploaded(spec, given, change);
        }
        Optional<InboundTls> usable = spec.tls()
                .filter(_ -> InboundCertificates.leaf(spec)
                        .filter(held -> HostNames.cover(held, name))
                        .isPresent());
        boolean ordered = spec.tls().flatMap(InboundTls::acme).isPresent();
        if (!otherIssuer && !ordered && usable.isPresent()) {
            return usable.get();
        }
        if (given.tls().selfSigned() && (otherIssuer || !ordered)) {
            P256Key key = P256Key.generate();
            Instant now = change.context().now();
            return held(List.of(PlaceholderCertificate.of(key, name, now, SELF_SIGNED_LIFE)), key.pem(), change.key());
        }
        FieldChecks.require(
                otherIssuer || ordered || spec.tls().isEmpty(),
                "certificate",
                "is not valid for " + name + ". Give another, or an ACME directory.");
        FieldChecks.require(
                given.tls().serverNames().stream().noneMatch(HostLiterals::isAddress),
                "serverNames",
                "must be DNS names for ACME. An address needs your own certificate or a self-signed one.");
        // The old certificate serves until the new one is issued.
        return new InboundTls(
                spec.tls()
                        .flatMap(InboundTls::acme)
                        .filter(_ -> !otherIssuer)
                        .or(() -> Optional.of(acme(given, change))),
                usable.flatMap(InboundTls::certificate),
                usable.filter(InboundTls::selfSigned).isPresent(),
                usable.map(InboundTls::issuedBy).orElse(""),
                spec.tls().map(InboundTls::challenge).orElse(""));
    }

    private AcmeSettings acme(InboundSettings given, ResourceChange change) {
        AcmeAccount.generate(seals).putIfAbsent(change.resources().view(), change.builder());
        Optional<AcmeSettings> usual =
                change.resources().ownCluster().flatMap(own -> own.spec().acme());
        String directory = given.tls().acmeDirectory().isEmpty()
                ? usual.map(AcmeSettings::directory).orElse(AcmeSettings.LETS_ENCRYPT)
                : given.tls().acmeDirectory();
        return new AcmeSettings(
                directory,
                usual.map(AcmeSettings::email).orElse(""),
                change.context().now());
    }

    /** The core would ignore a certificate that does not match its key, and then fail every handshake. */
    private InboundTls uploaded(InboundSpec spec, InboundSettings given, ResourceChange change) {
        String key = given.keys().key().orElseThrow();
        FieldChecks.require(key.length() <= PemCodec.MAX_LENGTH, "key", "is too long.");
        List<X509Certificate> chain = CertificateFiles.read(
                        given.keys().certificate().orElseThrow(), key)
                .chain();
        String name = given.tls().serverNames().getFirst();
        FieldChecks.require(HostNames.cover(chain.getFirst(), name), "certificate", "is not valid for " + name + ".");
        FieldChecks.require(
                chain.getFirst()
                        .getNotAfter()
                        .toInstant()
                        .isAfter(change.context().now()),
                "certificate",
                "has expired.");
        boolean same = spec.certificate()
                .filter(held -> held.chain().equals(PemCodec.text(chain)))
                .isPresent();
        return same ? spec.tls().orElseThrow() : held(chain, key, change.key());
    }

    private InboundTls held(List<X509Certificate> chain, String key, Key inbound) {
        X509Certificate leaf = chain.getFirst();
        return new InboundTls(
                Optional.empty(),
                Optional.of(new StoredCertificate(PemCodec.text(chain), seals.seal(inbound.specRow(), key))),
                leaf.getIssuerX500Principal().equals(leaf.getSubjectX500Principal()),
                "",
                "");
    }
}
