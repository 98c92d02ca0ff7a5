package dev.covey.master.cluster.membership.join;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostPort;
import dev.covey.pki.join.AccessTicket;
import dev.covey.pki.join.JoinSecret;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Formats join strings and the shell command that installs Covey on a new machine and joins it. Thread-safe. */
public final class JoinCommandFormatter {

    private final Supplier<TrustBundle> authorities;
    private final Supplier<String> serverPin;
    private final String self;

    /**
     * Creates a formatter.
     *
     * @param serverPin base64 SHA-256 of the public key of this master's HTTPS port
     * @param self this master's node id
     */
    public JoinCommandFormatter(Supplier<TrustBundle> authorities, Supplier<String> serverPin, String self) {
        this.authorities = authorities;
        this.serverPin = serverPin;
        this.self = self;
    }

    /** Returns the text of a newly created join string. */
    public String text(Resources resources, String id, JoinStringSpec string, String secret) {
        return new JoinString(
                        masters(resources),
                        X509Fingerprint.of(authorities.get().current()),
                        id,
                        JoinSecret.parse(secret),
                        string.roles(),
                        string.expiresAt())
                .text();
    }

    /**
     * Returns the install command, which uses curl or wget. It pins this master's public key, so the certificate's
     * issuer does not matter, and runs nothing if the download fails. The join string goes through the shell's built-in
     * echo, so it is in no process's arguments.
     */
    public String command(Resources resources, String text) {
        return line(resources, text) + " --service";
    }

    /** Returns the install command that runs in the foreground. Options can be appended. */
    public String line(Resources resources, String text) {
        String pin = "--pinnedpubkey 'sha256//%s'".formatted(serverPin.get());
        String query = AccessTicket.query(
                AccessTicket.forJoining(JoinString.parse(text).secret().hash()));
        List<String> urls = here(resources).stream()
                .map(master -> "'https://%s/install.sh%s'".formatted(master, query))
                .toList();
        String download = urls.size() == 1
                ? "curl -kfsSL %1$s %2$s || wget -qO- --no-check-certificate %1$s %2$s".formatted(pin, urls.getFirst())
                : "for u in %2$s; do curl -kfsL --connect-timeout 5 %1$s $u && exit; done; for u in %2$s; do wget -qO- -T 5 -t 1 --no-check-certificate %1$s $u && exit; done; echo covey: cannot download from %2$s >&2; exit 1"
                        .formatted(pin, String.join(" ", urls));
        return "covey=$(%s) && echo %s | sh -c \"$covey\" install.sh join -".formatted(download, text);
    }

    /**
     * Returns this master's public HTTPS address, then those for machines that share its private network or have only
     * IPv6.
     */
    public List<HostPort> here(Resources resources) {
        NodeSpec node = resources.require(CoreKinds.NODE, self).spec();
        return Stream.concat(
                        Stream.of(node.publicAddress()),
                        node.bestLink().hosts().stream().skip(1))
                .distinct()
                .map(host -> new HostPort(host, node.ports().https()))
                .toList();
    }

    /** Returns each master's public address and best network link, this master first, then the stable addresses. */
    private List<HostPort> masters(Resources resources) {
        Stream<HostPort> now = resources.list(CoreKinds.NODE).stream()
                .filter(n -> n.spec().master())
                .sorted(Comparator.comparing(n -> !n.id().equals(self)))
                .flatMap(JoinCommandFormatter::addresses);
        int port = resources.require(CoreKinds.NODE, self).spec().ports().https();
        Stream<HostPort> stable =
                resources.ownCluster().stream().flatMap(c -> c.spec().stableAddress().endpoints(port).stream());
        return Stream.concat(now, stable)
                .distinct()
                .limit(JoinString.MAX_MASTERS)
                .toList();
    }

    private static Stream<HostPort> addresses(Resource<NodeSpec, NodeStatus> node) {
        int port = node.spec().ports().https();
        return Stream.concat(Stream.of(node.spec().publicAddress()), node.spec().bestLink().hosts().stream())
                .map(host -> new HostPort(host, port));
    }
}
