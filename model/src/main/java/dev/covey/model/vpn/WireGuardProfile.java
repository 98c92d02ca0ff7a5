package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What an exit uses of a configuration of wg-quick(8) with one peer. {@code toString} omits the keys.
 *
 * @param addresses this end's IP addresses in the tunnel
 * @param presharedKey empty for none
 * @param reserved none, or the three bytes with which WARP identifies a client
 */
public record WireGuardProfile(
        String privateKey,
        List<String> addresses,
        int mtu,
        String publicKey,
        String presharedKey,
        HostPort endpoint,
        List<Integer> reserved) {
    private static final String FIELD = "wireguard";
    private static final String KEY = "[A-Za-z0-9+/]{43}=";
    private static final String BYTE = "(1?[0-9]?[0-9]|2[0-4][0-9]|25[0-5])";
    private static final int MAX_LENGTH = 8192;

    /** Reads a configuration, or refuses it with a problem that quotes none of it. It ignores scripts and routes. */
    public static WireGuardProfile parse(String text) {
        FieldChecks.require(text.length() <= MAX_LENGTH, FIELD, "is too long.");
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        text.lines()
                .map(line -> line.replaceAll("#.*|\\s", "").split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.merge(pair[0], pair[1], (first, next) -> first + "," + next));
        values.putIfAbsent("MTU", "1280");
        BinaryOperator<String> value = (name, form) -> {
            String found = values.getOrDefault(name, "");
            FieldChecks.require(found.matches(form), FIELD, "must have one valid " + name + ".");
            return found;
        };
        List<String> addresses = Stream.of(
                        value.apply("Address", "[0-9a-fA-F.:/,]{2,200}").split(",", -1))
                .map(each -> each.replaceFirst("/.*", ""))
                .toList();
        FieldChecks.require(
                addresses.stream().allMatch(each -> HostLiterals.parse(each).isPresent()),
                FIELD,
                "has an invalid Address.");
        return new WireGuardProfile(
                value.apply("PrivateKey", KEY),
                addresses,
                Integer.parseInt(value.apply("MTU", "1[0-5][0-9]{2}")),
                value.apply("PublicKey", KEY),
                value.apply("PresharedKey", "|" + KEY),
                HostPort.parse(FIELD, value.apply("Endpoint", "[\\w.:\\[\\]-]+:[0-9]+"), 51_820),
                Stream.of(value.apply("Reserved", "|" + BYTE + "(," + BYTE + "){2}")
                                .split(","))
                        .filter(each -> !each.isEmpty())
                        .map(Integer::valueOf)
                        .toList());
    }

    @Override
    public String toString() {
        return "WireGuardProfile[" + endpoint + "]";
    }
}
