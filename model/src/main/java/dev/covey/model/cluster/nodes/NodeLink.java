package dev.covey.model.cluster.nodes;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostLiterals;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A network link: one of up to eight addresses at which other nodes can reach a node.
 *
 * @param number 0-7
 * @param address the advertised address
 * @param priority 0-255; the highest is preferred
 * @param local the address on the node's interface, if NAT translates it to the advertised one
 * @param ipv6 the IPv6 address of the same interface, on a dual-stack node
 */
@Copyable
public record NodeLink(int number, String address, int priority, Optional<String> local, Optional<String> ipv6)
        implements NodeLinkBuilder.With {

    /** The highest number of a network link. */
    public static final int LAST = 7;

    /** Sorts the preferred network link first. */
    public static final Comparator<NodeLink> BEST_FIRST =
            Comparator.comparingInt(NodeLink::priority).reversed().thenComparingInt(NodeLink::number);

    private static final String SYNTAX = "ADDRESS[,local=ADDRESS][,ipv6=ADDRESS][,priority=N]";
    private static final Pattern SETTING = Pattern.compile("priority=[0-9]{1,3}|(local|ipv6)=[^=]+");

    public NodeLink {
        String field = "link" + number;
        FieldChecks.range("link", number, 0, LAST);
        FieldChecks.host(field, address);
        FieldChecks.range(field + ".priority", priority, 0, 255);
        local.ifPresent(host -> checkLiteral(field + ".local", host));
        ipv6.ifPresent(host -> checkLiteral(field + ".ipv6", host));
        ipv6.ifPresent(host -> FieldChecks.that(HostLiterals.isIpv6(host), field + ".ipv6", "an IPv6 address", host));
    }

    /** Creates a network link with a single address. */
    public NodeLink(int number, String address, int priority) {
        this(number, address, priority, Optional.empty(), Optional.empty());
    }

    private static void checkLiteral(String field, String host) {
        FieldChecks.host(field, host);
        FieldChecks.that(HostLiterals.parse(host).isPresent(), field, "an IP address", host);
    }

    /** Reads {@code ADDRESS[,local=ADDRESS][,ipv6=ADDRESS][,priority=N]}. */
    public static NodeLink parse(int number, String text) {
        List<String> parts = List.of(text.split(",", -1));
        Map<String, String> settings = new HashMap<>();
        for (String part : parts.subList(1, parts.size())) {
            String[] pair = part.split("=", 2);
            boolean valid = SETTING.matcher(part).matches() && settings.put(pair[0], pair[1]) == null;
            FieldChecks.that(valid, "link" + number, SYNTAX, text);
        }
        return new NodeLink(
                number,
                parts.getFirst(),
                Integer.parseInt(settings.getOrDefault("priority", "0")),
                Optional.ofNullable(settings.get("local")),
                Optional.ofNullable(settings.get("ipv6")));
    }

    /** Returns the command-line option that {@link #parse} reads as this network link. */
    public String option() {
        return "--link%d %s".formatted(number, address)
                + local.map(",local="::concat).orElse("")
                + ipv6.map(",ipv6="::concat).orElse("")
                + (priority == 0 ? "" : ",priority=" + priority);
    }

    /** Returns the addresses for people, such as {@code 203.0.113.7 (NAT to 10.0.0.7)}. */
    public String describe() {
        return address
                + local.map(" (NAT to %s)"::formatted).orElse("")
                + ipv6.map(" and "::concat).orElse("");
    }

    /** Returns the address that the node's own interface has. */
    public String interfaceAddress() {
        return local.orElse(address);
    }

    /** Returns a copy that advertises another address, which NAT translates to this one. */
    public NodeLink behindNat(String advertised) {
        return with().address(advertised).local(Optional.of(interfaceAddress())).build();
    }

    /** Returns a copy with the address of the node's interface replaced. */
    public NodeLink onInterface(String other) {
        return local.isPresent() ? withLocal(Optional.of(other)) : withAddress(other);
    }

    /** Returns all addresses, the advertised one first. */
    public List<String> hosts() {
        return Stream.of(Optional.of(address), local, ipv6)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }

    /**
     * Returns the addresses that another machine may be able to reach, the likeliest first. The order is a guess,
     * because unrelated private networks can use the same addresses.
     *
     * @param own the addresses on that machine's interfaces
     */
    public List<String> hostsFrom(Collection<String> own) {
        Optional<String> inside = local.filter(_ -> own.stream().anyMatch(HostLiterals::isPrivate));
        Optional<String> six = ipv6.filter(_ -> own.stream().anyMatch(HostLiterals::isIpv6));
        return Stream.of(
                        local.filter(host -> own.stream().anyMatch(o -> HostLiterals.areNeighbours(o, host))),
                        six.filter(_ -> own.stream().allMatch(HostLiterals::isIpv6)),
                        Optional.of(address),
                        inside,
                        six)
                .flatMap(Optional::stream)
                .distinct()
                .toList();
    }
}
