package dev.covey.master.platform.outbound;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.SpecialNetworks;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which addresses Covey may connect to for a caller. It judges resolved addresses, never names. No policy
 * allows a cloud's metadata service, which hands out the machine's credentials. Immutable.
 */
public final class OutboundPolicy {

    /** For what an administrator has named, who may reach private networks and this machine. */
    public static final OutboundPolicy ADMINISTRATOR = new OutboundPolicy(_ -> true, "");

    /** The host in a URL, in {@code HOST:PORT}, in {@code USER@HOST:PATH} or in an image's reference. */
    private static final Pattern HOST =
            Pattern.compile("(?:[^/]*://)?(?:[^/]*@)?(?:\\[([^]]*)]|([^/:?#]*)).*", Pattern.DOTALL);

    private final Predicate<InetAddress> allowed;
    private final String remedy;

    private OutboundPolicy(Predicate<InetAddress> allowed, String remedy) {
        this.remedy = remedy;
        this.allowed = allowed;
    }

    /**
     * Returns the policy for a role. Everybody but an administrator reaches what an instance does: the internet, and
     * the cluster's allow list for instances. A range in that list does not open the nodes; a single address does.
     */
    public static OutboundPolicy of(AccessRole role, Resources resources) {
        if (role == AccessRole.ADMIN) {
            return ADMINISTRATOR;
        }
        List<CidrBlock> listed = resources
                .ownCluster()
                .flatMap(own -> own.spec().guestAllowedNetworks())
                .stream()
                .flatMap(List::stream)
                .map(CidrBlock::parse)
                .toList();
        Set<InetAddress> nodes = resources.list(CoreKinds.NODE).stream()
                .flatMap(node -> node.spec().hosts().stream())
                .flatMap(host -> HostLiterals.parse(host).stream())
                .collect(Collectors.toSet());
        return new OutboundPolicy(
                address -> (nodes.contains(address) || isOfThisMachine(address))
                        ? listed.stream().anyMatch(range -> range.isSingleAddress() && range.contains(address))
                        : SpecialNetworks.isPublic(address)
                                || listed.stream().anyMatch(range -> range.contains(address)),
                " until an administrator allows it with 'covey cluster update --guest-allow-network'");
    }

    private static boolean isOfThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return true;
        }
    }

    private static boolean isNeverAllowed(InetAddress address) {
        return SpecialNetworks.isMetadata(address) || address.isAnyLocalAddress() || address.isMulticastAddress();
    }

    /** Refuses a {@link Destination} whose host is an address that no policy allows. It looks up no name. */
    public static void checkField(String field, String text) {
        Matcher parts = HOST.matcher(text.strip());
        Optional<InetAddress> address = HostLiterals.parse(text)
                .or(() -> parts.matches()
                        ? HostLiterals.parse(Objects.requireNonNullElse(parts.group(1), parts.group(2)))
                        : Optional.empty());
        FieldChecks.require(
                address.filter(OutboundPolicy::isNeverAllowed).isEmpty(),
                field,
                "cannot name a link-local, multicast or unspecified address, or a cloud's metadata service.");
    }

    /** Returns the policy for a place that this host has named, as in a redirect. Blocks. */
    public OutboundPolicy referredBy(String host) throws IOException {
        return resolve(host).stream().anyMatch(SpecialNetworks::isPublic) ? internetOnly() : this;
    }

    /** Returns a copy that allows only the internet, for the places to which a server on the internet refers. */
    OutboundPolicy internetOnly() {
        return new OutboundPolicy(allowed.and(SpecialNetworks::isPublic), " by a redirect");
    }

    /**
     * Returns those addresses of a host that are allowed; at least one. Connect to these, because a second lookup may
     * have another result. Blocks.
     *
     * @throws UnknownHostException if the name does not resolve
     * @throws OutboundException if none of its addresses is allowed
     */
    public List<InetAddress> resolve(String host) throws IOException {
        List<InetAddress> all = List.of(InetAddress.getAllByName(host));
        List<InetAddress> usable =
                all.stream().filter(address -> objection(address).isEmpty()).toList();
        if (usable.isEmpty()) {
            throw new OutboundException(objection(all.getFirst()).orElseThrow());
        }
        return usable;
    }

    /** Connects a socket to the first allowed address of a server. Blocks; throws as {@link #resolve} does. */
    public void connect(Socket socket, HostPort server, Duration timeout) throws IOException {
        socket.connect(
                new InetSocketAddress(resolve(server.host()).getFirst(), server.port()), (int) timeout.toMillis());
    }

    /**
     * Returns why a program or a library that looks a host up by itself must not be given it; empty if it may. A name
     * that does not resolve here passes, because the program may have another resolver. Blocks.
     */
    public Optional<String> objection(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host))
                    .flatMap(address -> objection(address).stream())
                    .findFirst();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private Optional<String> objection(InetAddress address) {
        if (isNeverAllowed(address)) {
            return Optional.of("it leads to a link-local or metadata address, to which Covey never connects");
        }
        return allowed.test(address)
                ? Optional.empty()
                : Optional.of("it leads to an internal address, which this request may not reach" + remedy);
    }
}
