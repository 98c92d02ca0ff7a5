package dev.covey.agent.guests.qemu;

import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.PrivateSubnet;
import dev.covey.model.json.Json;
import dev.covey.model.net.CidrBlock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.NetworkAttachmentItem;
import java.nio.ByteBuffer;

/**
 * The IPv4 address of a virtual machine's first network interface, which is the same on every worker.
 *
 * @param network id of its private network; empty for none
 * @param range the addresses that it reaches without NAT, in CIDR notation
 */
record GuestAddress(String network, String address, String gateway, String range) {

    /** Reserved for benchmarks (RFC 2544), so no real network that a guest wants to reach has it. */
    private static final String UNROUTED_RANGE = "198.18.0.0/15";

    private static final int UNROUTED_HOSTS = (1 << 17) - 3;

    /** Without a network the address follows from the instance's id, and only its worker sees it. */
    static GuestAddress of(InstanceItem instance) {
        if (instance.hasNetwork()) {
            NetworkAttachmentItem attachment = instance.getNetwork();
            return new GuestAddress(
                    attachment.getNetwork(),
                    attachment.getAddress(),
                    PrivateSubnet.parse(attachment.getRange()).gateway(),
                    attachment.getRange());
        }
        int host = 2
                + Math.floorMod(
                        ByteBuffer.wrap(Sha256Digests.sha256(Json.utf8(instance.getId())))
                                .getInt(),
                        UNROUTED_HOSTS);
        return new GuestAddress(
                "",
                "198.%d.%d.%d".formatted(18 + (host >> 16), host >> 8 & 255, host & 255),
                "198.18.0.1",
                UNROUTED_RANGE);
    }

    /** Returns the network interface's MTU, which in a private network leaves room for the overhead of the tunnels. */
    int mtu() {
        return network.isEmpty() ? 1500 : 1420;
    }

    /** Returns the range's mask in dotted notation. */
    String netmask() {
        int mask = -1 << (32 - CidrBlock.parse(range).bits());
        return "%d.%d.%d.%d".formatted(mask >>> 24, mask >> 16 & 255, mask >> 8 & 255, mask & 255);
    }
}
