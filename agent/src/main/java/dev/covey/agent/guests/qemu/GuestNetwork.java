package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.network.DnsmasqProcess;
import dev.covey.agent.guests.network.PublishedPorts;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Connects one virtual machine to the network on its worker. One network interface can be routed. Its tap device has
 * the same MAC address and the same gateway address on every worker, so a guest notices no change after a migration. A
 * dnsmasq process for this machine serves DHCP and DNS. The others join the worker's bridges.
 */
final class GuestNetwork {

    private final QemuHost host;
    private final HostPrograms programs;
    private final String instance;
    private final String tap;

    private final DnsmasqProcess dnsmasq;
    private final NftablesTable table;
    private final ResourceKeeper proxyArp;

    /** By the names of the tap devices. */
    private final Map<String, ResourceKeeper> cards = new HashMap<>();

    /** The ports that this agent has found free and has published. */
    private Set<PortItem> published = Set.of();

    GuestNetwork(QemuHost host, String instance) {
        this.host = host;
        this.programs = host.programs();
        this.instance = instance;
        this.tap = BridgeNames.name(host.node(), instance + "/");
        this.dnsmasq = new DnsmasqProcess(programs, Path.of("/run", tap));
        this.table = new NftablesTable(host.state(), "inet " + tap);
        this.proxyArp = host.state().keeper();
    }

    /** Returns the name of a network interface's tap device. */
    String tap(VirtualHardware.NetworkCard card) {
        return BridgeNames.name(host.node(), instance + "/" + card.wanted().key());
    }

    /** Creates the tap device of a network interface, owned by a user. */
    synchronized void connect(VirtualHardware.NetworkCard card, GuestAddress address, int user) throws IOException {
        String name = tap(card);
        if (!card.bridge().isEmpty()
                && NetworkDevice.find(card.bridge())
                        .filter(found -> Files.isDirectory(found.file("bridge")))
                        .isEmpty()) {
            throw new IOException("This worker has no bridge %s.".formatted(card.bridge()));
        }
        delete(name);
        if (card.bridge().isEmpty()
                && address.network().isEmpty()
                && TapDevice.Routed.isInUse(programs, address.address())) {
            throw new IOException(
                    "Another virtual machine on this worker has its address. Put one of them in a network.");
        }
        keeperOf(name).apply(describe(card, TapDevice.create(programs, name, tap, user), address));
    }

    private ResourceKeeper keeperOf(String device) {
        return cards.computeIfAbsent(device, _ -> host.state().keeper());
    }

    /** A bridge takes the lowest MAC address of its ports, so a bridged device gets a high one. */
    private TapDevice describe(VirtualHardware.NetworkCard card, NetworkDevice device, GuestAddress address) {
        return card.bridge().isEmpty()
                ? new TapDevice.Routed(programs, device, address, card.mac(instance))
                : new TapDevice.Bridged(
                        programs,
                        device,
                        card.bridge(),
                        "fe"
                                + card.wanted()
                                        .withMac("")
                                        .macFor(instance + card.wanted().mac())
                                        .substring(2),
                        new VlanTagging(programs, device, card.wanted().vlan()));
    }

    private NetworkDevice firstDevice() throws IOException {
        return NetworkDevice.find(tap)
                .orElseThrow(() -> new IOException("Another program deleted its network interface. Restart it."));
    }

    private String serverAddress() throws IOException {
        return TapDevice.Routed.serverAddress(firstDevice());
    }

    /**
     * Applies the published ports and the names of the network, and keeps dnsmasq running. A new port that another
     * program has is left out, and makes it throw at the end.
     */
    synchronized void update(VirtualHardware hardware, List<PortItem> ports) throws IOException {
        GuestAddress address = hardware.boot().address();
        for (VirtualHardware.NetworkCard card : hardware.cards()) {
            // An earlier agent has created it.
            NetworkDevice.find(tap(card))
                    .filter(device -> !cards.containsKey(device.name()))
                    .ifPresent(device -> keeperOf(device.name()).watch(describe(card, device, address)));
        }
        if (hardware.routedCard().isEmpty()) {
            return;
        }
        proxyArp.apply(new KernelSettings(KernelSettings.Setting.proxyArp(firstDevice())));
        List<PortItem> taken = ports.stream()
                .filter(port -> !published.contains(port) && !PublishedPorts.isFree(port))
                .toList();
        List<PortItem> usable =
                ports.stream().filter(port -> !taken.contains(port)).toList();
        table.apply(rules(address, usable));
        if (!published.equals(Set.copyOf(usable))) {
            PublishedPorts.resetUdpFlows(programs, published);
            PublishedPorts.resetUdpFlows(programs, usable);
            published = Set.copyOf(usable);
        }
        dnsmasq.serve(
                host.names().entries(address.network()),
                dnsmasqOptions(address, hardware.routedCard().orElseThrow().mac(instance)));
        requireFree(taken);
    }

    /** Address translation would silently take a port away from the program that listens on it. */
    static void requireFree(List<PortItem> ports) throws IOException {
        for (PortItem port : ports) {
            if (!PublishedPorts.isFree(port)) {
                throw new IOException("Another program on this worker uses port %d.".formatted(port.getOutside()));
            }
        }
    }

    private String rules(GuestAddress address, List<PortItem> ports) throws IOException {
        String forwards = ports.stream()
                .map(port -> "ip daddr != 127.0.0.0/8 fib daddr type local %s dport %d dnat ip to %s:%d\n"
                        .formatted(
                                PublishedPorts.protocol(port), port.getOutside(), address.address(), port.getInside()))
                .collect(Collectors.joining());
        // A guest without a network is alone in its range.
        String neighbours = address.network().isEmpty() ? address.address() : address.range();
        return """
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
        """.formatted(
                        tap,
                        address.address(),
                        neighbours,
                        address.gateway(),
                        serverAddress(),
                        forwards,
                        BridgeNames.tunnel(host.node()));
    }

    /** The lease never ends, so a guest needs no server that remembers it after a migration. */
    private List<String> dnsmasqOptions(GuestAddress address, String mac) throws IOException {
        return List.of(
                "--bind-interfaces",
                "--listen-address=" + serverAddress(),
                "--leasefile-ro",
                "--dhcp-authoritative",
                "--no-ping",
                "--quiet-dhcp",
                "--shared-network=%s,%s".formatted(tap, address.address()),
                "--dhcp-range=%s,static,%s,infinite".formatted(address.address(), address.netmask()),
                "--dhcp-host=%s,%s,infinite".formatted(mac, address.address()),
                "--dhcp-option=option:router," + address.gateway(),
                "--dhcp-option=option:dns-server," + address.gateway(),
                "--dhcp-option-force=option:mtu," + address.mtu());
    }

    /** Deletes the tap device of one network interface. */
    synchronized void delete(String device) throws IOException {
        Optional.ofNullable(cards.remove(device)).ifPresent(ResourceKeeper::release);
        TapDevice.delete(programs, device);
    }

    /** Removes everything that this class has set up, also for an earlier agent. */
    synchronized void disconnect() throws IOException {
        dnsmasq.stop();
        proxyArp.release();
        if (!cards.isEmpty() || NetworkDevice.find(tap).isPresent()) {
            table.delete();
        }
        PublishedPorts.resetUdpFlows(programs, published);
        published = Set.of();
        cards.values().forEach(ResourceKeeper::release);
        cards.clear();
        for (NetworkDevice device : NetworkDevice.startingWith(BridgeNames.PREFIX)) {
            if (device.attribute("ifalias").equals(tap)) {
                delete(device.name());
            }
        }
    }
}
