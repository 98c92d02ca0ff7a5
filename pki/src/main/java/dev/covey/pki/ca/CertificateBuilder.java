package dev.covey.pki.ca;

import dev.covey.model.net.HostLiterals;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import java.io.IOException;
import java.math.BigInteger;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Builds and signs X.509 certificates (RFC 5280) for the cluster's CA.
 *
 * @param from start of validity, in whole seconds
 * @param until end of validity, in whole seconds
 */
record CertificateBuilder(BigInteger serial, Instant from, Instant until) {

    /** RFC 5280, ub-common-name. */
    private static final int MAX_COMMON_NAME = 64;

    /** Creates a self-signed CA certificate that may sign only leaf certificates. */
    X509Certificate authority(PeerName name, P256Key key) {
        X500Name subject = subject("Covey authority " + name.id(), BCStyle.O, name.clusterId());
        return authority(new Parties(subject, subject), name, key.publicKey(), key);
    }

    /** Creates a certificate for the next CA, cross-signed by its predecessor. */
    X509Certificate crossCertificate(X509Certificate next, X509Certificate issuer, P256Key issuerKey) {
        PeerName name = PeerName.of(next).orElseThrow();
        return authority(new Parties(subjectOf(issuer), subjectOf(next)), name, next.getPublicKey(), issuerKey);
    }

    private record Parties(X500Name issuer, X500Name subject) {}

    private static X500Name subjectOf(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    private X509Certificate authority(Parties parties, PeerName name, PublicKey holder, P256Key signer) {
        try {
            var spki = SubjectPublicKeyInfo.getInstance(holder.getEncoded());
            var ids = new JcaX509ExtensionUtils();
            var builder = builder(parties.issuer(), parties.subject(), spki)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(uri(name)))
                    .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(spki));
            return signed(builder, signer);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw impossible(e);
        }
    }

    /** Creates a leaf certificate. */
    X509Certificate leaf(CertificateTemplate order, X509Certificate issuer, P256Key issuerKey) {
        X500Name by = subjectOf(issuer);
        X500Name subject = subject(order.name().id(), BCStyle.O, order.name().clusterId());
        try {
            var spki = SubjectPublicKeyInfo.getInstance(order.key().getEncoded());
            var ids = new JcaX509ExtensionUtils();
            var builder = builder(by, subject, spki)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(
                            Extension.extendedKeyUsage,
                            false,
                            new ExtendedKeyUsage(purposes(order.name().kind())))
                    .addExtension(Extension.subjectAlternativeName, false, names(order))
                    .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(spki))
                    .addExtension(
                            Extension.authorityKeyIdentifier,
                            false,
                            ids.createAuthorityKeyIdentifier(issuerKey.publicKey()));
            return signed(builder, issuerKey);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw impossible(e);
        }
    }

    /** Creates a self-signed certificate that says nothing about its holder but a host name or address. */
    X509Certificate placeholder(P256Key key, String host) {
        X500Name name = new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(BCStyle.CN, host.substring(0, Math.min(host.length(), MAX_COMMON_NAME)))
                .build();
        GeneralName alternative = HostLiterals.isAddress(host)
                ? new GeneralName(
                        GeneralName.iPAddress,
                        new DEROctetString(HostLiterals.require("host", host).getAddress()))
                : new GeneralName(GeneralName.dNSName, host);
        try {
            var spki = SubjectPublicKeyInfo.getInstance(key.publicKey().getEncoded());
            var ids = new JcaX509ExtensionUtils();
            // The extensions of OpenSSL's default configuration, in its order.
            var builder = builder(name, name, spki)
                    .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(spki))
                    .addExtension(Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(spki))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternative));
            return signed(builder, key);
        } catch (IOException | NoSuchAlgorithmException e) {
            throw impossible(e);
        }
    }

    private X509v3CertificateBuilder builder(X500Name issuer, X500Name subject, SubjectPublicKeyInfo key) {
        return new X509v3CertificateBuilder(issuer, serial, Date.from(from), Date.from(until), subject, key);
    }

    private static X500Name subject(String commonName, org.bouncycastle.asn1.ASN1ObjectIdentifier kind, String value) {
        return new X500NameBuilder(BCStyle.INSTANCE)
                .addRDN(kind, value)
                .addRDN(BCStyle.CN, commonName)
                .build();
    }

    private static KeyPurposeId[] purposes(PeerName.Kind kind) {
        return switch (kind) {
            case NODE -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
            case SERVER -> new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth};
            case READER, CLIENT -> new KeyPurposeId[] {KeyPurposeId.id_kp_clientAuth};
            case AUTHORITY -> throw new IllegalArgumentException("a CA cannot have a leaf certificate");
        };
    }

    private static GeneralNames names(CertificateTemplate order) {
        List<GeneralName> names = new ArrayList<>();
        names.add(uri(order.name()));
        order.dnsNames().stream()
                .sorted()
                .map(name -> new GeneralName(GeneralName.dNSName, name))
                .forEach(names::add);
        order.addresses().stream()
                .sorted()
                .map(text -> HostLiterals.require("addresses", text).getAddress())
                .map(bytes -> new GeneralName(GeneralName.iPAddress, new DEROctetString(bytes)))
                .forEach(names::add);
        return new GeneralNames(names.toArray(GeneralName[]::new));
    }

    private static GeneralName uri(PeerName name) {
        return new GeneralName(GeneralName.uniformResourceIdentifier, name.uri());
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, P256Key key) throws IOException {
        try {
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(key.privateKey());
            return PemCodec.certificate(builder.build(signer).getEncoded());
        } catch (OperatorCreationException e) {
            throw impossible(e);
        }
    }

    private static IllegalStateException impossible(Exception cause) {
        return new IllegalStateException("failed to encode a validated certificate", cause);
    }
}
