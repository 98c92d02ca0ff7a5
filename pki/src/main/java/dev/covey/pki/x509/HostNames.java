package dev.covey.pki.x509;

import dev.covey.model.net.HostLiterals;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists and matches the hosts for which a certificate is valid (RFC 9525). */
public final class HostNames {

    /** Kinds of names in a certificate (RFC 5280, section 4.2.1.6). */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    private HostNames() {}

    /** Returns the certificate's DNS names and IP addresses, in lowercase. */
    public static List<String> of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream().flatMap(HostNames::name).toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    private static Stream<String> name(List<?> name) {
        return name.get(0) instanceof Integer kind && (kind == DNS_NAME || kind == IP_ADDRESS)
                ? Stream.of(String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
                : Stream.of();
    }

    /** Returns whether the certificate is valid for a host name or IP address. */
    public static boolean cover(X509Certificate certificate, String address) {
        return of(certificate).stream().anyMatch(name -> covers(name, address));
    }

    /** A wildcard matches exactly the first label. */
    private static boolean covers(String name, String address) {
        if (HostLiterals.isAddress(address)) {
            return HostLiterals.isAddress(name) && HostLiterals.same(name, address);
        }
        String host = address.toLowerCase(Locale.ROOT);
        int dot = host.indexOf('.');
        return name.equals(host) || (dot > 0 && name.equals("*" + host.substring(dot)));
    }
}
