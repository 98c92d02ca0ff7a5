package dev.covey.agent.guests.network;

import dev.covey.agent.platform.host.HostPrograms;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HexFormat;

/**
 * The host's bridge interface that containers of a network use as their gateway.
 *
 * @param address the gateway's IP address
 * @param programs runs {@code ip}
 */
public record BridgeGateway(InetAddress address, HostPrograms programs) {

    private static final HexFormat COLONS = HexFormat.ofDelimiter(":");

    /**
     * Pins the bridge's MAC address. Otherwise Linux uses the lowest address of its ports
     * ({@code br_stp_recalculate_bridge_id}), which changes as containers start and stop, and the others keep sending
     * to the old one for some seconds. Docker sets an address; older versions of Podman do not.
     *
     * @return true on success, or if the host has no such bridge, as with rootless Podman
     */
    public boolean pinMacAddress() throws SocketException {
        NetworkInterface bridge = NetworkInterface.getByInetAddress(address);
        byte[] hardware = bridge == null ? null : bridge.getHardwareAddress();
        return hardware == null
                || programs.tryRun("ip", "link", "set", "dev", bridge.getName(), "address", COLONS.formatHex(hardware));
    }
}
