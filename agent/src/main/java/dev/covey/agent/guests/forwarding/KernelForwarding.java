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
 * Keeps IPv4 forwarding turned on in the kernel. Each interface has its own forwarding setting, which network managers
 * change as well. Covey maintains the setting on its own interfaces and on the interface of the default route. It
 * leaves the other interfaces to the administrator.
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
