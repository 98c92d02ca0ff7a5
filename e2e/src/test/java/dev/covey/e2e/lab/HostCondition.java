package dev.covey.e2e.lab;

/** A way in which a real server differs from an ideal one. Any test host can have any of them. */
public enum HostCondition {
    /**
     * The host is behind 1:1 NAT, as in most clouds. Its interface has 192.168.77.N, and a router maps that to
     * 10.77.0.N. All such hosts share the private network, from which the router's public addresses cannot be reached.
     */
    NAT,

    /** The host has a global IPv6 address, and IPv4 only on loopback. */
    IPV6_ONLY,

    /** The host has a global IPv6 address besides its IPv4 address. */
    DUAL_STACK,

    /** The host's link drops packets of more than 1,280 bytes, as a tunnel does. */
    SMALL_MTU,

    /** All processes of the host share a tenth of one core. */
    TENTH_OF_A_CORE,

    /** After a power cut, the host's clock is a year ahead. */
    WRONG_CLOCK,

    /**
     * The host's files are on an ext4 disk of its own, which can be frozen. A power cut drops all data that was not
     * synced, including files that the test wrote.
     */
    VOLATILE_DISK,

    /** The host's name is neither in {@code /etc/hosts} nor in the DNS. */
    UNLISTED_HOST_NAME,

    /**
     * The host has Debian 13's programs instead of this machine's, on this machine's kernel. apt's only source is a
     * directory with the packages that Covey installs. With {@code -Dcovey.system=debian13}, every host has this.
     */
    DEBIAN_13
}
