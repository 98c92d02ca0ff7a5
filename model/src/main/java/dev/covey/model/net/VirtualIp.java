package dev.covey.model.net;

import dev.covey.model.FieldChecks;
import java.util.regex.Pattern;

/**
 * A floating IP address that the active master holds.
 *
 * @param address an IPv4 address in every master's subnet
 * @param networkInterface the interface to add it to; empty to use the one in the address's subnet
 */
public record VirtualIp(String address, String networkInterface) {

    /** Linux interface names: at most 15 bytes, without spaces or slashes. */
    private static final Pattern INTERFACE = Pattern.compile("[A-Za-z0-9_.@:-]{0,15}");

    public VirtualIp {
        FieldChecks.that(
                isAssignable(address),
                "address",
                "a free IPv4 address in the masters' network, such as 10.0.0.50",
                address);
        FieldChecks.that(
                INTERFACE.matcher(networkInterface).matches(),
                "interface",
                "the name of a network interface, such as eth0",
                networkInterface);
    }

    /** Returns whether the text is a unicast IPv4 address that a network interface can have. */
    public static boolean isAssignable(String address) {
        return HostLiterals.isCanonicalIpv4(address)
                && !address.startsWith("0.")
                && !address.startsWith("127.")
                && Integer.parseInt(address.substring(0, address.indexOf('.'))) < 224;
    }
}
