package dev.covey.e2e.lab;

import static dev.covey.e2e.lab.HostCondition.DUAL_STACK;
import static dev.covey.e2e.lab.HostCondition.IPV6_ONLY;
import static dev.covey.e2e.lab.HostCondition.NAT;
import static dev.covey.e2e.lab.HostCondition.SMALL_MTU;

import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** What joins a host to the switch, with the network that the host sets up when it boots. */
final class VirtualLink {

    private static final AtomicInteger MADE = new AtomicInteger();

    private static final int GATEWAY = 254;

    private final String net;
    private final String sw;
    private final int number;
    private final List<String> addresses = new ArrayList<>();

    /** Outlasts a reboot. With a new one, the neighbours' ARP caches would cut the host off for up to a minute. */
    private final String mac = "02:77:"
            + HexFormat.ofDelimiter(":")
                    .formatHex(ByteBuffer.allocate(4)
                            .putInt(MADE.incrementAndGet())
                            .array());

    private Optional<Process> line = Optional.empty();
    private final List<String> routes = new ArrayList<>();
    private final Set<HostCondition> conditions;
    private final String bridge;

    VirtualLink(String lab, int number, Set<HostCondition> conditions) {
        this.net = lab + "-" + number;
        this.sw = switchOf(lab);
        this.number = number;
        this.conditions = conditions;
        this.bridge = conditions.contains(NAT) ? "br1" : "br0";
        if (!conditions.contains(IPV6_ONLY)) {
            addresses.add(ipv4(number) + "/24");
            routes.add("default via " + ipv4(GATEWAY));
        }
        if (conditions.contains(IPV6_ONLY) || conditions.contains(DUAL_STACK)) {
            addresses.add(ipv6(number) + "/64 nodad");
            routes.add("default via " + ipv6(GATEWAY));
        }
    }

    /** The address that hosts on the switch dial. */
    String publicAddress() {
        return conditions.contains(IPV6_ONLY) ? ipv6(number) : "10.77.0." + number;
    }

    /** The first address of the host's interface. */
    String privateAddress() {
        return conditions.contains(IPV6_ONLY) ? ipv6(number) : ipv4(number);
    }

    String ipv6Address() {
        return ipv6(number);
    }

    private String ipv4(int host) {
        return (conditions.contains(NAT) ? "192.168.77." : "10.77.0.") + host;
    }

    private String ipv6(int host) {
        return (conditions.contains(NAT) ? "2001:db8:78::" : "2001:db8:77::") + host;
    }

    static String switchOf(String lab) {
        return lab + "-sw";
    }

    String net() {
        return net;
    }

    /** A network that knows of nothing that happened before. */
    void build() {
        String port = "p" + number;
        ShellRunner.must("ip", "netns", "add", net);
        // A new namespace would inherit this machine's value, and Docker's rules depend on it.
        ShellRunner.must("ip", "netns", "exec", net, "sysctl", "-qw", "net.ipv4.ip_forward=0");
        int mtu = conditions.contains(SMALL_MTU) ? 1280 : 1500;
        ip(net, "link add eth0 address %s mtu %d type veth peer name %s netns %s".formatted(mac, mtu, port, sw));
        ip(sw, "link set %s mtu %d master %s up".formatted(port, mtu, bridge));
        addresses.forEach(address -> ip(net, "addr add " + address + " dev eth0"));
        plug();
    }

    void address(String address) {
        addresses.add(address);
        ip(net, "addr add " + address + " dev eth0");
    }

    void route(String route) {
        routes.add(route);
        ip(net, "route replace " + route);
    }

    void plug() {
        ip(net, "link set eth0 up");
        routes.forEach(route -> ip(net, "route replace " + route));
    }

    /** Puts the host so far from the switch, one way. What this starts ends with the host. */
    void lengthen(Duration oneWay, double loss) {
        List<String> ends = List.of("h" + number, "s" + number);
        ends.forEach(end -> ip(sw, "tuntap add mode tap " + end));
        ip(sw, "link add b" + number + " type bridge");
        ip(sw, "link set b%d up".formatted(number));
        ip(sw, "link set p%1$d master b%1$d".formatted(number));
        ip(sw, "link set h%1$d master b%1$d up".formatted(number));
        ip(sw, "link set s" + number + " master " + bridge + " up");
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", sw));
        command.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx64m"));
        command.addAll(
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "-cp"));
        command.addAll(List.of(System.getProperty("java.class.path"), LinkDelay.class.getName()));
        command.addAll(ends);
        command.add(String.valueOf(oneWay.toNanos() / 1_000));
        command.add(String.valueOf(loss));
        try {
            line = Optional.of(new ProcessBuilder(command).inheritIO().start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The opposite of {@link #lengthen}. */
    void shorten() {
        line.ifPresent(process -> {
            process.destroyForcibly();
            ip(sw, "link set p" + number + " master " + bridge);
            for (String device : List.of("h", "s", "b")) {
                ip(sw, "link del " + device + number);
            }
        });
        line = Optional.empty();
    }

    void unplug() {
        ip(net, "link set eth0 down");
    }

    /** From now on the others hear nothing of the host, not even that its connections end. */
    void cut() {
        ShellRunner.may("ip", "-n", net, "link", "del", "eth0");
    }

    void remove() {
        line.ifPresent(Process::destroyForcibly);
        ShellRunner.may("ip", "netns", "del", net);
    }

    static void ip(String net, String command) {
        List<String> all = new ArrayList<>(List.of("ip", "-n", net));
        all.addAll(List.of(command.split(" ")));
        ShellRunner.must(all.toArray(String[]::new));
    }
}
