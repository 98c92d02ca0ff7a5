package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.runtime.process.ProgramResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The tunnel device with its peers and the routes to their instances.
 *
 * @param port the UDP port; 0 for any
 * @param publicKey in base64
 * @param configuration for wg(8); it contains the private key
 */
record WireGuardDevice(
        HostPrograms programs, String name, int port, String publicKey, String configuration, WireGuardPeers peers)
        implements HostResource {
    /** Leaves room for WireGuard's overhead on typical internet paths. */
    private static final String MTU = "1420";

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    @Override
    public Optional<String> drift() throws IOException {
        return difference().map(what -> "The tunnel %s of private networks %s.".formatted(name, what));
    }

    private Optional<String> difference() throws IOException {
        Optional<NetworkDevice> device = NetworkDevice.find(name);
        if (device.isEmpty()) {
            return Optional.of("was deleted");
        }
        if (!device.get().isUp() || !device.get().attribute("mtu").equals(MTU)) {
            return Optional.of("was down, or had another MTU");
        }
        if (!routes().equals(peers.addresses())) {
            return Optional.of("had other routes");
        }
        if (isBypassed()) {
            return Optional.of("is bypassed by a routing rule");
        }
        WireGuardStatus status = WireGuardStatus.read(programs, name);
        if (!status.publicKey().equals(publicKey) || (port != 0 && status.port() != port)) {
            return Optional.of("had another key or port");
        }
        return Optional.of("had other peers").filter(_ -> !status.addresses().equals(wantedAddresses()));
    }

    /** Returns whether a policy routing rule, such as another VPN's, diverts traffic. Only one address is looked up. */
    private boolean isBypassed() {
        try {
            Optional<String> address = peers.addresses().stream().findFirst();
            return address.isPresent()
                    && !programs.output("ip", "route", "get", address.get()).contains(" dev " + name + " ");
        } catch (IOException e) {
            return true; // a route of the type blackhole or unreachable
        }
    }

    private Map<String, Set<String>> wantedAddresses() {
        Map<String, Set<String>> byKey = new HashMap<>();
        peers.byKey().forEach((key, peer) -> byKey.put(key, peer.addresses()));
        return byKey;
    }

    private Set<String> routes() throws IOException {
        return programs.output("ip", "-4", "route", "show", "dev", name)
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public void apply() throws IOException {
        if (NetworkDevice.find(name).isEmpty()) {
            create();
        }
        programs.output("ip", "link", "set", name, "mtu", MTU, "up");
        programs.pipe(configuration, "wg", "syncconf", name, "/dev/stdin");
        Set<String> old = routes();
        StringBuilder changes = new StringBuilder();
        for (String address : peers.addresses()) {
            if (!old.remove(address)) {
                changes.append("route replace %s/32 dev %s\n".formatted(address, name));
            }
        }
        old.forEach(each -> changes.append("route delete %s dev %s\n".formatted(each, name)));
        programs.pipe(changes.toString(), "ip", "-batch", "-");
    }

    /** Uses the kernel module, or else a wireguard-go process that outlives the agent. */
    private void create() throws IOException {
        if (!programs.tryRun("ip", "link", "add", name, "type", "wireguard")) {
            Path program = programs.find("wireguard-go")
                    .orElseThrow(
                            () -> new IOException("The kernel has no WireGuard, and wireguard-go is not installed."));
            List<String> command = DetachedCommand.of("wireguard", List.of(program.toString(), name));
            ProgramResult result = programs.run("", command.toArray(String[]::new));
            if (!result.succeeded()) {
                // It prints a banner before the reason.
                throw new IOException(
                        "wireguard-go failed: " + result.text().lines().reduce("", (_, last) -> last));
            }
        }
    }

    /** Deletes the device with its routes. */
    static void delete(HostPrograms programs, String name) throws IOException {
        programs.output("ip", "link", "delete", name);
    }

    @Override
    public String remedy() {
        return NetworkDevice.find(name).isPresent() && isBypassed()
                ? "Run 'ip rule add priority 1 lookup main suppress_prefixlength 31', or delete that rule."
                : "Run 'covey node prepare NODE --for instances'.";
    }

    @Override
    public String toString() {
        return name; // without the private key
    }
}
