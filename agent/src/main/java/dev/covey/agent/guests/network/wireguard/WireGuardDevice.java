package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.runtime.process.DetachedCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tunnel device with its peers and the routes to their instances.
 *
 * @param port the UDP port; 0 for any
 * @param configuration for wg(8); it contains the private key
 */
record WireGuardDevice(HostPrograms programs, String name, int port, String configuration, WireGuardPeers peers)
        implements HostResource {
    /** Leaves room for WireGuard's overhead on typical internet paths. */
    private static final String MTU = "1420";

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    @Override
    public Optional<String> drift() throws IOException {
        Optional<NetworkDevice> device = NetworkDevice.find(name);
        String what;
        if (device.isEmpty()) {
            what = "was deleted";
        } else if (!device.get().isUp() || !device.get().attribute("mtu").equals(MTU)) {
            what = "was down, or had another MTU";
        } else if (!routes().equals(peers.addresses())) {
            what = "had other routes";
        } else if (!actualPeers().equals(wantedPeers())) {
            what = "had other peers";
        } else if (port != 0
                && !programs.output("wg", "show", name, "listen-port").equals(String.valueOf(port))) {
            what = "had another port";
        } else {
            return Optional.empty();
        }
        return Optional.of("The tunnel %s of private networks %s.".formatted(name, what));
    }

    /** Returns each peer's key and each of its allowed addresses. */
    private Set<String> actualPeers() throws IOException {
        return Stream.of(programs.output("wg", "show", name, "allowed-ips").split("\\s+"))
                .filter(word -> word.endsWith("=") || word.endsWith("/32"))
                .collect(Collectors.toSet());
    }

    private Set<String> wantedPeers() {
        return Stream.concat(
                        peers.byKey().keySet().stream(),
                        peers.addresses().stream().map(each -> each + "/32"))
                .collect(Collectors.toSet());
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
            programs.output(command.toArray(String[]::new));
        }
    }

    /** Returns the time of each peer's last handshake, by its endpoint; the epoch if there was none. */
    static Map<String, Instant> handshakes(HostPrograms programs, String name) throws IOException {
        Map<String, Instant> all = new TreeMap<>();
        programs.output("wg", "show", name, "dump")
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 8) // see wg(8); the first line is the device's own
                .forEach(fields -> all.put(fields[2], Instant.ofEpochSecond(Long.parseLong(fields[4]))));
        return all;
    }

    /** Deletes the device with its routes. */
    static void delete(HostPrograms programs, String name) throws IOException {
        programs.output("ip", "link", "delete", name);
    }

    @Override
    public String remedy() {
        return "Run 'covey node prepare NODE --for instances'.";
    }

    @Override
    public String toString() {
        return name; // without the private key
    }
}
