package dev.covey.e2e.lab;

import static dev.covey.e2e.lab.VirtualLink.ip;

import dev.covey.node.fixtures.ShellRunner;
import java.util.stream.Stream;

/**
 * The router between a lab's switch and the private network of its hosts with {@link HostCondition#NAT}. It translates
 * IPv4 addresses one to one, and routes IPv6 unchanged.
 */
final class NatRouter {

    private static final String RULES = """
            table ip nat {
                chain in { type nat hook prerouting priority dstnat; }
                chain out { type nat hook postrouting priority srcnat; }
                chain local { type filter hook input priority 0; policy drop; }
            }
            """;

    private final String net;

    NatRouter(String lab) {
        net = lab + "-nat";
        String sw = VirtualLink.switchOf(lab);
        ShellRunner.must("ip", "netns", "add", net);
        ip(sw, "link add br1 type bridge");
        ip(sw, "link set br1 up");
        for (int side = 0; side < 2; side++) {
            ip(net, "link add eth%d type veth peer name r%d netns %s".formatted(side, side, sw));
            ip(sw, "link set r%d master br%d up".formatted(side, side));
            ip(net, "link set eth%d up".formatted(side));
        }
        ip(net, "addr add 10.77.0.253/24 dev eth0");
        ip(net, "addr add 192.168.77.254/24 dev eth1");
        ip(net, "addr add 2001:db8:77::254/64 dev eth0 nodad");
        ip(net, "addr add 2001:db8:78::254/64 dev eth1 nodad");
        ip(net, "route add default dev eth0");
        run("sysctl", "-qw", "net.ipv4.ip_forward=1", "net.ipv6.conf.all.forwarding=1");
        run("nft", RULES);
    }

    /** Maps a public address to a private one, in both directions. */
    void map(String outside, String inside) {
        ip(net, "addr add " + outside + "/32 dev eth0");
        run("nft", "add rule nat in iifname eth0 ip daddr %s dnat to %s".formatted(outside, inside));
        run("nft", "add rule nat out oifname eth0 ip saddr %s snat to %s".formatted(inside, outside));
    }

    void remove() {
        ShellRunner.may("ip", "netns", "del", net);
    }

    private void run(String... command) {
        ShellRunner.must(Stream.concat(Stream.of("ip", "netns", "exec", net), Stream.of(command))
                .toArray(String[]::new));
    }
}
