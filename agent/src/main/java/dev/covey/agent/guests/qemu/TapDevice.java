package dev.covey.agent.guests.qemu;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The worker's end of a virtual machine's network interface. QEMU holds the tap device open, so the device cannot be
 * created again.
 */
sealed interface TapDevice extends HostResource {
    /** Returns the interface. */
    NetworkDevice device();

    /** Returns what differs of an interface that exists and is up, such as {@code had lost its route}. */
    Optional<String> difference() throws IOException;

    /** Returns the input for {@code ip -batch} that configures it. */
    String commands();

    /** Returns the programs to configure it with. */
    HostPrograms programs();

    @Override
    default long changeCounter(long now) {
        return Objects.hash(
                ChangeCounters.routes(now), device().attribute("flags"), device().attribute("master/ifindex"));
    }

    @Override
    default Optional<String> drift() throws IOException {
        Optional<String> what = !device().exists()
                ? Optional.of("was deleted")
                : device().isUp() ? difference() : Optional.of("was down");
        return what.map(text -> "The interface %s of a virtual machine %s.".formatted(device().name(), text));
    }

    @Override
    default void apply() throws IOException {
        if (!device().exists()) {
            throw new IOException("It cannot be created while the machine runs.");
        }
        programs().pipe(commands(), "ip", "-batch", "-");
    }

    /** Creates an interface that a user may open. Its alias lets a later agent find all devices of the machine. */
    static NetworkDevice create(HostPrograms programs, String name, String alias, int user) throws IOException {
        String commands = "tuntap add dev %1$s mode tap vnet_hdr user %2$d\nlink set dev %1$s alias %3$s\n"
                .formatted(name, user, alias);
        programs.pipe(commands, "ip", "-batch", "-");
        return NetworkDevice.find(name)
                .orElseThrow(() -> new IOException("The interface %s is missing.".formatted(name)));
    }

    /** Deletes an interface if it exists. */
    static void delete(HostPrograms programs, String name) throws IOException {
        if (NetworkDevice.find(name).isPresent()) {
            programs.output("ip", "link", "delete", "dev", name);
        }
    }

    /**
     * A virtual machine's network interface on one of the worker's bridges.
     *
     * @param mac the interface's own address
     */
    record Bridged(HostPrograms programs, NetworkDevice device, String bridge, String mac, VlanTagging tagging)
            implements TapDevice {
        @Override
        public Optional<String> difference() throws IOException {
            if (!tagging.isInPlace()) {
                return Optional.of("had lost its VLAN tag");
            }
            boolean attached = NetworkDevice.find(bridge)
                    .filter(found -> found.ports().contains(device))
                    .isPresent();
            return attached ? Optional.empty() : Optional.of("had left the bridge " + bridge);
        }

        @Override
        public String commands() {
            return "link set dev %s address %s master %s up\n".formatted(device.name(), mac, bridge);
        }

        /** The tagging comes first, so that no untagged frame enters the bridge. */
        @Override
        public void apply() throws IOException {
            if (device.exists()) {
                tagging.attach();
            }
            TapDevice.super.apply();
            tagging.admitInto(bridge);
        }

        @Override
        public String remedy() {
            return "Check that the bridge %s exists, then restart the machine with 'covey instance restart'."
                    .formatted(bridge);
        }
    }

    /**
     * The first network interface, which has the same gateway with the same MAC address on every worker.
     *
     * @param guestMac the address of the guest's end
     */
    record Routed(HostPrograms programs, NetworkDevice device, GuestAddress address, String guestMac)
            implements TapDevice {
        private static final String GATEWAY_MAC = "ee:ee:ee:ee:ee:ee";

        /**
         * A tunnel's route to the same address wins, as long as the guest belongs to another worker. Of two devices
         * with one address, each keeps its own route, and the newer one wins.
         */
        private int routeMetric() {
            return Integer.MAX_VALUE - device.index();
        }

        /** Returns whether a virtual machine on this worker has an address. */
        static boolean isInUse(HostPrograms programs, String address) throws IOException {
            return !programs.output("ip", "route", "show", address + "/32").isEmpty();
        }

        /** Returns an address of dnsmasq's own, since many guests and containers share a gateway. */
        static String serverAddress(NetworkDevice device) {
            return "169.254.%d.%d".formatted(1 + device.index() / 250 % 160, 1 + device.index() % 250);
        }

        @Override
        public Optional<String> difference() throws IOException {
            String routes = programs.output("ip", "-4", "route", "show", "table", "all", "dev", device.name());
            boolean complete = Stream.of(
                            address.address(), "local " + address.gateway(), "local " + serverAddress(device))
                    .allMatch(route -> routes.lines().anyMatch(line -> line.startsWith(route + " ")));
            return complete ? Optional.empty() : Optional.of("had lost its address or a route");
        }

        /** The gateway is a local route and no address, or Podman would find the range in use. */
        @Override
        public String commands() {
            String link = device.isUp() ? "" : "link set dev %1$s address %2$s mtu %3$d addrgenmode none\n";
            return (link + """
                link set dev %1$s up
                address replace %4$s/32 dev %1$s scope link
                route replace local %5$s dev %1$s table local metric %6$d
                route replace %7$s/32 dev %1$s metric %8$d
                neighbor replace %7$s lladdr %9$s dev %1$s nud permanent
                """)
                    .formatted(
                            device.name(),
                            GATEWAY_MAC,
                            address.mtu(),
                            serverAddress(device),
                            address.gateway(),
                            device.index(),
                            address.address(),
                            routeMetric(),
                            guestMac);
        }

        @Override
        public String remedy() {
            return "Restart the machine with the address %s: 'covey instance restart'.".formatted(address.address());
        }
    }
}
