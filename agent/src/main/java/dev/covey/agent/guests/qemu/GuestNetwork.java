package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.wire.v1.PortItem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects one virtual machine on its worker. The first card is routed: its tap device has the same MAC address and
 * answers for the same gateway on every worker, so a migrated guest notices nothing. A dnsmasq of its own serves DHCP
 * and DNS. Other cards join the worker's bridges.
 */
final class GuestNetwork {

    /** Leaves room for the overhead of the tunnels. */
    private static final int PRIVATE_MTU = 1420;

    private static final String GATEWAY_MAC = "ee:ee:ee:ee:ee:ee";
    private static final Path DEVICES = Path.of("/sys/class/net");
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4");

    /** A tunnel's route to the same address wins, as long as the guest belongs to another worker. */
    private static final int ROUTE_METRIC = 100;

    private final QemuHost host;
    private final HostPrograms programs;
    private final String instance;
    private final String tap;

    /** For dnsmasq, which gives up root and so cannot enter the data directory. */
    private final Path runDirectory;

    private String appliedRules = "";
    private String appliedNames = "";

    GuestNetwork(QemuHost host, String instance) {
        this.host = host;
        this.programs = host.programs();
        this.instance = instance;
        this.tap = tap("");
        this.runDirectory = Path.of("/run", tap);
    }

    /** Returns the name of a card's tap device. */
    String tap(String bridge) {
        return BridgeNames.name(host.node(), instance + "/" + bridge);
    }

    /** Returns a card's locally administered MAC address, which follows from the instance's id. */
    String mac(String bridge) {
        return "02:"
                + HexFormat.ofDelimiter(":").formatHex(Sha256Digests.sha256(Json.utf8(instance + "/" + bridge)), 0, 5);
    }

    /** Creates the tap device of a card for a user. */
    synchronized void connect(VirtualHardware.NetworkCard card, GuestAddress address, int user) throws IOException {
        String device = tap(card.bridge());
        if (!card.bridge().isEmpty()
                && !Files.isDirectory(DEVICES.resolve(card.bridge()).resolve("bridge"))) {
            throw new IOException("This worker has no bridge %s.".formatted(card.bridge()));
        }
        delete(device);
        // The alias lets a later agent find all devices of this machine.
        programs.pipe(
                "tuntap add dev %1$s mode tap vnet_hdr user %2$d\nlink set dev %1$s alias %3$s\n"
                        .formatted(device, user, tap),
                "ip",
                "-batch",
                "-");
        if (card.bridge().isEmpty()) {
            route(address);
        } else {
            // A bridge takes the lowest MAC address of its ports, so this one is high.
            programs.output(
                    "ip",
                    "link",
                    "set",
                    "dev",
                    device,
                    "address",
                    "fe" + mac(card.bridge()).substring(2),
                    "master",
                    card.bridge(),
                    "up");
        }
    }

    private void route(GuestAddress address) throws IOException {
        if (!programs.output("ip", "route", "show", address.address() + "/32", "metric", String.valueOf(ROUTE_METRIC))
                        .isEmpty()
                && address.network().isEmpty()) {
            throw new IOException(
                    "Another virtual machine on this worker has its address. Put one of them in a" + " network.");
        }
        Files.writeString(SETTINGS.resolve("ip_forward"), "1");
        Files.writeString(SETTINGS.resolve("conf/" + tap + "/proxy_arp"), "1");
        Files.writeString(SETTINGS.resolve("neigh/" + tap + "/proxy_delay"), "0");
        // The gateway is a local route and no address, or Podman would find the range in use.
        programs.pipe(
                """
                link set dev %1$s address %2$s mtu %3$d addrgenmode none
                link set dev %1$s up
                address add %4$s/32 dev %1$s scope link
                route add local %5$s dev %1$s table local metric %6$d
                route replace %7$s/32 dev %1$s metric %8$d
                neighbor replace %7$s lladdr %9$s dev %1$s nud permanent
                """.formatted(
                                tap,
                                GATEWAY_MAC,
                                mtu(address),
                                serverAddress(),
                                address.gateway(),
                                index(),
                                address.address(),
                                ROUTE_METRIC,
                                mac("")),
                "ip",
                "-batch",
                "-");
        dockerRules("-I");
    }

    private static int mtu(GuestAddress address) {
        return address.network().isEmpty() ? 1500 : PRIVATE_MTU;
    }

    private int index() throws IOException {
        return Integer.parseInt(
                Files.readString(DEVICES.resolve(tap).resolve("ifindex")).strip());
    }

    /** Returns an address of dnsmasq's own, since many guests and containers share a gateway. */
    private String serverAddress() throws IOException {
        return "169.254.%d.%d".formatted(1 + index() / 250 % 160, 1 + index() % 250);
    }

    /** Docker drops all forwarded packets that its own chain for users does not accept. */
    private void dockerRules(String action) {
        if (Files.exists(DEVICES.resolve("docker0"))) {
            Stream.of("-i", "-o")
                    .forEach(direction ->
                            programs.tryRun("iptables", "-w", action, "DOCKER-USER", direction, tap, "-j", "ACCEPT"));
        }
    }

    /** Applies the published ports and the names of the network, and keeps dnsmasq running. */
    synchronized void update(GuestAddress address, List<PortItem> ports) throws IOException {
        String rules = rules(address, ports);
        if (!rules.equals(appliedRules)) {
            programs.pipe(rules, "nft", "-f", "-");
            appliedRules = rules;
        }
        String names = host.names().entries(address.network());
        Optional<ProcessHandle> server = dnsmasq();
        if (server.isEmpty() || !names.equals(appliedNames)) {
            Files.createDirectories(runDirectory);
            Files.setPosixFilePermissions(runDirectory, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setPosixFilePermissions(
                    Files.writeString(runDirectory.resolve("hosts"), names),
                    PosixFilePermissions.fromString("rw-r--r--"));
            appliedNames = names;
            if (server.isPresent()) {
                programs.output("sh", "-c", "kill -HUP " + server.get().pid());
            } else {
                startDnsmasq(address);
            }
        }
    }

    private String rules(GuestAddress address, List<PortItem> ports) throws IOException {
        String published = ports.stream()
                .map(port -> "ip daddr != 127.0.0.0/8 fib daddr type local tcp dport %d dnat ip to %s:%d\n"
                        .formatted(port.getOutside(), address.address(), port.getInside()))
                .collect(Collectors.joining());
        // A guest without a network is alone in its range.
        String neighbours = address.network().isEmpty() ? address.address() : address.range();
        return """
        table inet %1$s {}
        delete table inet %1$s
        table inet %1$s {
        chain spoofing {
        type filter hook prerouting priority -300; policy accept;
        iifname "%1$s" ip saddr %2$s accept
        iifname "%1$s" ip saddr 0.0.0.0 udp dport 67 accept
        iifname "%1$s" drop
        }
        chain incoming {
        type nat hook prerouting priority -101; policy accept;
        iifname "%1$s" ip daddr %4$s meta l4proto { tcp, udp } th dport 53 dnat ip to %5$s
        %6$s}
        chain local {
        type nat hook output priority -101; policy accept;
        %6$s}
        chain outgoing {
        type nat hook postrouting priority 99; policy accept;
        iifname "%1$s" oifname "%1$s" masquerade
        iifname "%1$s" ip daddr != %3$s masquerade
        }
        chain forward {
        type filter hook forward priority -10; policy accept;
        iifname "%1$s" oifname "%7$s" ip daddr != %3$s drop
        oifname "%1$s" ct state established,related accept
        oifname "%1$s" ct status dnat accept
        oifname "%1$s" ip saddr != %3$s drop
        }
        }
        """.formatted(
                        tap,
                        address.address(),
                        neighbours,
                        address.gateway(),
                        serverAddress(),
                        published,
                        BridgeNames.name(host.node(), ""));
    }

    /** The lease never ends, so a guest needs no server that remembers it after a migration. */
    private void startDnsmasq(GuestAddress address) throws IOException {
        List<String> command = List.of(
                programs.find("dnsmasq").map(Path::toString).orElse("dnsmasq"),
                "--conf-file=/dev/null",
                "--pid-file=" + runDirectory.resolve("pid"),
                "--bind-interfaces",
                "--listen-address=" + serverAddress(),
                "--no-hosts",
                "--addn-hosts=" + runDirectory.resolve("hosts"),
                "--leasefile-ro",
                "--dhcp-authoritative",
                "--no-ping",
                "--quiet-dhcp",
                "--shared-network=%s,%s".formatted(tap, address.address()),
                "--dhcp-range=%s,static,%s,infinite".formatted(address.address(), address.netmask()),
                "--dhcp-host=%s,%s,infinite".formatted(mac(""), address.address()),
                "--dhcp-option=option:router," + address.gateway(),
                "--dhcp-option=option:dns-server," + address.gateway(),
                "--dhcp-option-force=option:mtu," + mtu(address));
        programs.output(DetachedCommand.of("dnsmasq", command).toArray(String[]::new));
    }

    private Optional<ProcessHandle> dnsmasq() {
        String pid = KernelFiles.read(runDirectory.resolve("pid")).strip();
        boolean ours = pid.matches("[0-9]{1,9}")
                && KernelFiles.read(Path.of("/proc", pid, "cmdline")).contains(tap);
        return ours ? ProcessHandle.of(Long.parseLong(pid)) : Optional.empty();
    }

    /** Deletes the tap device of one card. */
    synchronized void delete(String device) throws IOException {
        if (Files.exists(DEVICES.resolve(device))) {
            programs.output("ip", "link", "delete", "dev", device);
        }
    }

    /** Removes everything that this class has set up, also for an earlier agent. */
    synchronized void disconnect() throws IOException {
        dnsmasq().ifPresent(ProcessHandle::destroyForcibly);
        if (Files.exists(DEVICES.resolve(tap))) {
            dockerRules("-D");
            programs.tryRun("nft", "delete", "table", "inet", tap);
        }
        for (File device : Objects.requireNonNullElse(DEVICES.toFile().listFiles(), new File[0])) {
            if (KernelFiles.read(device.toPath().resolve("ifalias")).strip().equals(tap)) {
                delete(device.getName());
            }
        }
        for (String file : List.of("pid", "hosts", "")) {
            Files.deleteIfExists(runDirectory.resolve(file));
        }
        appliedRules = "";
    }
}
