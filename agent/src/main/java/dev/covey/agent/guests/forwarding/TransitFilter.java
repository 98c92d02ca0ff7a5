package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a worker from becoming a router for its neighbours. If Covey has turned forwarding on, the interfaces that the
 * machine had at that time forward only replies and published ports. So do later network cards. Other later interfaces,
 * such as another engine's bridge, stay open. A machine that forwarded already is its administrator's router, and only
 * its guests are closed. Blocks.
 */
final class TransitFilter {
    /** Has the names of those interfaces, or patterns. It ends with the boot, as the kernel's setting does. */
    private static final Path CLOSED = Path.of("/run/covey-forwarding");

    private static final KernelSettings.Setting OFF = KernelSettings.Setting.ipv4("ip_forward", "0");

    /** How the kernel, systemd and ifupdown name cards, bonds and VLANs. A cloud can attach a card at any time. */
    private static final List<String> CARD_PREFIXES = List.of("eth", "en", "wl", "ww", "ib", "bond", "vlan");

    private TransitFilter() {}

    /** Returns the chain for nftables. Call it before forwarding is turned on. */
    static String chain() throws IOException {
        if (OFF.actual().equals(OFF.value()) && !Files.exists(CLOSED)) {
            List<String> open = devices()
                    .filter(device -> !forwardsNothing(device))
                    .map(NetworkDevice::name)
                    .toList();
            Stream<String> present = devices().map(NetworkDevice::name).filter(name -> !open.contains(name));
            Stream<String> later = CARD_PREFIXES.stream()
                    .filter(prefix -> open.stream().noneMatch(name -> name.startsWith(prefix)))
                    .map(prefix -> prefix + "*");
            DurableFiles.write(CLOSED, Stream.concat(present, later).collect(Collectors.joining("\n")), "rw-r--r--");
        }
        return """
            chain transit {
            type filter hook forward priority -13; policy accept;
            iifname "cvy-*" accept
            ct state established,related accept
            ct status dnat accept
            oifname "cvy-*" drop
            %s}
            """.formatted(closed().stream().map(TransitFilter::rule).collect(Collectors.joining()));
    }

    private static Stream<NetworkDevice> devices() {
        return NetworkDevice.startingWith("").stream()
                .filter(device -> device.name().matches("(?!lo$)[\\w.@-]+"));
    }

    private static boolean forwardsNothing(NetworkDevice device) {
        return !device.name().startsWith(BridgeNames.PREFIX)
                && !KernelSettings.Setting.ipv4(device, "conf", "forwarding", "0")
                        .actual()
                        .equals("1");
    }

    private static List<String> closed() {
        return KernelFiles.read(CLOSED).lines().toList();
    }

    /** With br_netfilter, the frames between the ports of a bridge pass this hook too. */
    private static String rule(String name) {
        boolean bridge = NetworkDevice.find(name)
                .filter(device -> Files.exists(device.file("bridge")))
                .isPresent();
        return "meta nfproto ipv4 iifname \"%s\" %sdrop\n"
                .formatted(name, bridge ? "oifname != \"%s\" ".formatted(name) : "");
    }

    /** Turns forwarding off if Covey has turned it on, unless a newer interface may depend on it. */
    static void restoreKernel() throws IOException {
        if (Files.exists(CLOSED) && devices().map(NetworkDevice::name).allMatch(closed()::contains)) {
            new KernelSettings(List.of(OFF)).apply();
            DurableFiles.delete(CLOSED);
        }
    }
}
