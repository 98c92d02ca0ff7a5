package dev.covey.model.net;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** The address ranges that are not the public internet. */
public final class SpecialNetworks {
    /** Link-local ranges and the cloud metadata endpoints outside them. No allow list opens them. */
    public static final List<CidrBlock> METADATA = parse(
            "169.254.0.0/16",
            "fe80::/10",
            "100.100.100.200", // Alibaba Cloud
            "168.63.129.16", // Azure
            "192.0.0.192", // Oracle Cloud
            "fd00:ec2::254", // AWS
            "fd20:ce::254" // Google Cloud
            );

    /** IANA's IPv4 and IPv6 special-purpose address registries (RFC 6890), and multicast. */
    public static final List<CidrBlock> ALL = parse(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "168.63.129.16",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.31.196.0/24",
            "192.52.193.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "192.175.48.0/24",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/3",
            // Everything outside global unicast (2000::/3): mapped, NAT64, ULA and more.
            "::/3",
            "4000::/2",
            "8000::/1",
            "2001::/23", // includes Teredo
            "2001:db8::/32",
            "2002::/16", // 6to4
            "2620:4f:8000::/48",
            "3fff::/20");

    private SpecialNetworks() {}

    /** Returns whether an address is among the {@link #METADATA}. */
    public static boolean isMetadata(InetAddress address) {
        return METADATA.stream().anyMatch(range -> range.contains(address));
    }

    /** Returns whether an address is on the public internet. */
    public static boolean isPublic(InetAddress address) {
        return ALL.stream().noneMatch(range -> range.contains(address));
    }

    private static List<CidrBlock> parse(String... ranges) {
        return Stream.of(ranges).map(CidrBlock::parse).toList();
    }
}
