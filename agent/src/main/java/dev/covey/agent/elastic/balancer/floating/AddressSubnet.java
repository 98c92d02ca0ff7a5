package dev.covey.agent.elastic.balancer.floating;

import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostLiterals;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.util.List;

/** The network interface of this machine whose subnet contains a floating address. */
record AddressSubnet(NetworkInterface device, CidrBlock range) {

    /** Finds the interface, or throws with a message for users. */
    static AddressSubnet of(Inet4Address address) throws IOException {
        List<NetworkInterface> devices = NetworkInterface.networkInterfaces()
                .filter(device -> device.getName().matches("[A-Za-z0-9][A-Za-z0-9_.-]*"))
                .toList();
        for (NetworkInterface device : devices) {
            for (InterfaceAddress own : device.getInterfaceAddresses()) {
                CidrBlock range = new CidrBlock(own.getAddress(), own.getNetworkPrefixLength());
                if (!range.isSingleAddress() && range.contains(address)) {
                    checkUsable(address, own);
                    return new AddressSubnet(device, range);
                }
            }
        }
        throw new IOException("The address is in none of this worker's subnets.");
    }

    /** Returns whether a host is an IP address in the subnet. */
    boolean contains(String host) {
        return HostLiterals.parse(host).filter(range::contains).isPresent();
    }

    /** Returns whether the interface had the address when it was found. */
    boolean has(Inet4Address address) {
        return device.inetAddresses().anyMatch(address::equals);
    }

    private static void checkUsable(Inet4Address address, InterfaceAddress own) throws IOException {
        if (address.equals(own.getAddress()) || address.equals(own.getBroadcast())) {
            throw new IOException("The address is this worker's own, or its subnet's broadcast address.");
        }
    }
}
