package dev.covey.master.platform.claims;

import dev.covey.model.DisplayNames;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ports and networks that other software uses on a node's machine, as the node reported them, in the row
 * {@code o/host/ID}. The report is untrusted, so the constructor drops entries that are malformed or exceed the limits.
 *
 * @param listeners the TCP ports of other programs
 * @param networks the machine's subnets and routes, in CIDR notation
 * @param addresses its gateways and name servers
 * @param unreleased maps a port to the id of an instance that no longer publishes the port, but keeps it until a
 *     restart
 */
@StoredAt(HostUsage.PREFIX)
public record HostUsage(
        List<Listener> listeners, List<String> networks, List<String> addresses, Map<Integer, String> unreleased) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/host/";

    private static final int MAX_ENTRIES = 256;

    /** A wider route is a default route in disguise, as VPN clients add them. */
    private static final int MIN_BITS = 8;

    /**
     * A port on which another program listens.
     *
     * @param program its name; empty if that is unknown
     */
    public record Listener(int port, String program) {
        public Listener {
            program = DisplayNames.prefix(program.replaceAll("[^\\w.:+-]", "?"), 32);
        }
    }

    public HostUsage {
        listeners = listeners.stream()
                .filter(each -> each.port() > 0 && each.port() <= 65_535)
                .limit(MAX_ENTRIES)
                .toList();
        unreleased = unreleased.entrySet().stream()
                .filter(each -> each.getKey() > 0
                        && each.getKey() <= 65_535
                        && each.getValue().matches("[a-z0-9-]{1,64}"))
                .limit(MAX_ENTRIES)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        networks = ranges(networks, range -> range.bits() >= MIN_BITS);
        addresses = ranges(addresses, CidrBlock::isSingleAddress);
    }

    private static List<String> ranges(List<String> texts, Predicate<CidrBlock> wanted) {
        return texts.stream()
                .limit(MAX_ENTRIES)
                .filter(text -> CidrBlock.tryParse(text).filter(wanted).isPresent())
                .toList();
    }

    /** Returns the change that writes the row of a node. */
    public RowMutation put(String node) {
        return new RowMutation.Put(PREFIX + node, this);
    }

    Stream<Claim> claims(Resource<?, ?> node, Resources resources) {
        Claim.Owner machine = Claim.Owner.of(node);
        Function<Listener, Claim.Owner> program = each -> new Claim.Owner(
                node.key(),
                each.program().isEmpty() ? "another program" : "the program '%s'".formatted(each.program()));
        return Stream.of(
                        listeners.stream()
                                .map(each -> program.apply(each).port(node.id(), each.port(), ClaimUse.PROGRAM)),
                        unreleased.entrySet().stream()
                                .flatMap(each -> resources.get(GuestKinds.INSTANCE, each.getValue()).stream()
                                        .map(instance -> Claim.Owner.of(instance)
                                                .part("the last start of")
                                                .port(node.id(), each.getKey(), ClaimUse.INSTANCE))),
                        networks.stream()
                                .map(range -> machine.part("a network of")
                                        .addresses(node.id(), CidrBlock.parse(range), ClaimUse.HOST_NETWORK)),
                        addresses.stream()
                                .map(address -> machine.part("a gateway or name server of")
                                        .addresses(node.id(), CidrBlock.parse(address), ClaimUse.RESERVED)))
                .flatMap(claims -> claims);
    }
}
