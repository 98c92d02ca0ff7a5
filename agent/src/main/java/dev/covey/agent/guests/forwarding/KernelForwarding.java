package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kernel's forwarding of IPv4. Each interface has a switch of its own, which network managers set as well. Covey
 * keeps those of its own interfaces and of the default route, and leaves the others to the administrator.
 */
record KernelForwarding() implements HostResource {
    /** A line of /proc/net/route whose destination and mask are zero (route(8)). */
    private static final Pattern DEFAULT_ROUTE = Pattern.compile("(?m)^(\\S+)\\t0{8}\\t(?:\\S+\\t){5}0{8}\\t");

    /** The default routes come first, and a router has a million others. */
    private static final int DEFAULT_ROUTES_BYTES = 4096;

    private static KernelSettings settings() {
        Stream<NetworkDevice> uplinks = DEFAULT_ROUTE
                .matcher(KernelFiles.read(Path.of("/proc/net/route"), DEFAULT_ROUTES_BYTES))
                .results()
                .flatMap(route -> NetworkDevice.find(route.group(1)).stream());
        return new KernelSettings(Stream.concat(
                        Stream.of(KernelSettings.Setting.ipv4("ip_forward", "1")),
                        Stream.concat(uplinks, NetworkDevice.startingWith(BridgeNames.PREFIX).stream())
                                .map(device -> KernelSettings.Setting.ipv4(device, "conf", "forwarding", "1")))
                .toList());
    }

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    @Override
    public Optional<String> drift() {
        return settings().drift();
    }

    @Override
    public void apply() throws IOException {
        settings().apply();
    }

    @Override
    public String remedy() {
        return settings().remedy();
    }
}
