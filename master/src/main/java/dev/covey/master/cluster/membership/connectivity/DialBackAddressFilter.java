package dev.covey.master.cluster.membership.connectivity;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;

/** Restricts the addresses that a joining machine can make a master dial, to prevent server-side request forgery. */
final class DialBackAddressFilter {

    private DialBackAddressFilter() {}

    /**
     * Returns whether an address may be dialed. This machine's addresses are allowed only for local callers. Link-local
     * ones, such as the cloud metadata service (169.254.169.254), never are.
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
