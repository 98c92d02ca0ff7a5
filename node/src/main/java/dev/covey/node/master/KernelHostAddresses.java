package dev.covey.node.master;

import dev.covey.agent.platform.host.ArpClient;
import dev.covey.agent.platform.host.LeasedAddress;
import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.VirtualIp;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.Optional;

/**
 * Adds, announces and removes the virtual IP on this machine's interfaces. Thread-safe.
 *
 * @param listen this master's listen address
 */
record KernelHostAddresses(String listen) implements HostAddresses {

    private static final int ADDRESS_BITS = 32;

    @Override
    public void check(VirtualIp ip) {
        run(ip, () -> {
            FieldChecks.require(
                    listen.equals("0.0.0.0") || listen.equals("::"),
                    "--listen of each master",
                    "must be 0.0.0.0, so that it serves the virtual IP, too.");
            FieldChecks.require(
                    findInterface(ip).getInterfaceAddresses().stream().noneMatch(own -> isReserved(own, address(ip))),
                    "address",
                    "cannot be the first or last address of its network.");
            Optional<ArpClient> neighbours = ArpClient.of(findInterface(ip));
            Optional<String> owner =
                    neighbours.isEmpty() ? Optional.empty() : neighbours.get().owner(address(ip));
            if (owner.isPresent()) {
                throw taken(ip, owner.get());
            }
        });
    }

    @Override
    public void hold(VirtualIp ip, Duration lifetime) {
        run(ip, () -> leasedAddress(ip).assign(lifetime));
    }

    @Override
    public void announce(VirtualIp ip) {
        run(ip, () -> {
            Optional<ArpClient> neighbours = ArpClient.of(findInterface(ip));
            if (neighbours.isPresent()) {
                neighbours.get().announce(address(ip));
            }
        });
    }

    @Override
    public void release(VirtualIp ip) {
        run(ip, () -> leasedAddress(ip).release());
    }

    private static LeasedAddress leasedAddress(VirtualIp ip) throws IOException {
        return new LeasedAddress(address(ip), findInterface(ip).getIndex());
    }

    private static Inet4Address address(VirtualIp ip) {
        return (Inet4Address) InetAddress.ofLiteral(ip.address());
    }

    /** The interface that was named, or the one that has an address in the same network. */
    private static NetworkInterface findInterface(VirtualIp ip) throws IOException {
        String name = ip.networkInterface();
        InetAddress address = address(ip);
        return NetworkInterface.networkInterfaces()
                .filter(at -> name.isEmpty()
                        ? at.getInterfaceAddresses().stream().anyMatch(own -> isNear(own, address))
                        : at.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new ProblemException(nowhere(ip)));
    }

    private static boolean isNear(InterfaceAddress own, InetAddress address) {
        int prefix = own.getNetworkPrefixLength();
        return own.getAddress() instanceof Inet4Address
                && prefix > 0
                && prefix < ADDRESS_BITS
                && (number(own.getAddress()) ^ number(address)) >>> (ADDRESS_BITS - prefix) == 0;
    }

    /** Whether it is the network or broadcast address. A /31 has neither (RFC 3021). */
    private static boolean isReserved(InterfaceAddress own, InetAddress address) {
        int hosts = -1 >>> own.getNetworkPrefixLength();
        int host = number(address) & hosts;
        return isNear(own, address) && hosts > 1 && (host == 0 || host == hosts);
    }

    private static int number(InetAddress address) {
        return java.nio.ByteBuffer.wrap(address.getAddress()).getInt();
    }

    private static Problem nowhere(VirtualIp ip) {
        return ip.networkInterface().isEmpty()
                ? new Problem.Invalid(
                        "address", "is in none of the active master's networks. Choose another, or name an interface.")
                : new Problem.Invalid("interface", "a network interface of the active master", ip.networkInterface());
    }

    private static ProblemException taken(VirtualIp ip, String owner) {
        return new ProblemException(new Problem.Conflict(
                "address_in_use",
                "%s is in use by the machine with hardware address %s. Choose another one."
                        .formatted(ip.address(), owner)));
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void run(VirtualIp ip, Step step) {
        try {
            step.run();
        } catch (AccessDeniedException e) {
            throw new ProblemException(new Problem.Failed(
                    "no_privilege",
                    "Cannot assign the address %s to this machine: permission was denied. Run Covey as root on each master."
                            .formatted(ip.address())));
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "virtual_ip",
                    "Cannot assign the address %s to this machine: %s.".formatted(ip.address(), e.getMessage())));
        }
    }
}
