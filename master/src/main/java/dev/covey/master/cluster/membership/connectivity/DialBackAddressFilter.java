package dev.covey.master.cluster.membership.connectivity;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/**
 * Restricts the addresses that a joining machine can make a master connect to, to prevent server-side request forgery.
 */
final class DialBackAddressFilter {

    private DialBackAddressFilter() {}

    /**
     * Returns whether a master may connect to an address. This machine's addresses are allowed only for local callers.
     * Link-local addresses, such as the cloud metadata service (169.254.169.254), are never allowed.
     *
     * @param origin the caller's address
     */
    static boolean admits(InetAddress address, InetAddress origin) {
        if (address.isAnyLocalAddress() || address.isMulticastAddress() || address.isLinkLocalAddress()) {
            return false;
        }
        return !here(address) || here(origin);
    }

    private static boolean here(InetAddress address) {
        try {
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            return true;
        }
    }
}
