package dev.covey.agent.platform.host;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;

/** The IP addresses of this machine. Sends nothing; safe from any thread. */
public final class LocalAddresses {

    private static final int MAX_ADDRESSES = 64;

    private LocalAddresses() {}

    /** Returns at most 64, without loopback and link-local ones, the first interfaces first. */
    public static List<String> list() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                    .map(address -> address.getHostAddress().split("%")[0])
                    .limit(MAX_ADDRESSES)
                    .toList();
        } catch (SocketException e) {
            return List.of();
        }
    }

    /** Returns whether a host is an IP address that this machine does not have; false for a name. */
    public static boolean lacks(String host) {
        try {
            InetAddress address = InetAddress.ofLiteral(host);
            return !address.isLoopbackAddress()
                    && !address.isAnyLocalAddress()
                    && NetworkInterface.getByInetAddress(address) == null;
        } catch (IllegalArgumentException | SocketException e) {
            return false;
        }
    }
}
