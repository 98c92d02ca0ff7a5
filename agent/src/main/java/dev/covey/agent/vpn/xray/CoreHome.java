package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.runtime.net.SocketDirectory;
import java.nio.file.Path;

/** Locates the files and sockets in a VPN core's directory. */
record CoreHome(Path directory, ManagedDaemon daemon, SocketDirectory sockets) {
    // The paths as the core sees them. A full path could exceed the 107 bytes of a socket address.
    static final String API_IN_CORE = "/proc/self/cwd/api.sock";
    static final String CONTROL_IN_CORE = "/proc/self/cwd/control.sock";
    static final String EVENTS_IN_CORE = "/proc/self/cwd/../events.sock";

    static CoreHome in(Path home) {
        Path directory = home.toAbsolutePath();
        return new CoreHome(directory, new ManagedDaemon("xray", directory), new SocketDirectory(directory));
    }

    Path config() {
        return directory.resolve("config.json");
    }

    /** The core's last output before its latest crash. */
    Path crashTrace() {
        return directory.resolve("crash.txt");
    }

    Path epoch() {
        return directory.resolve("epoch");
    }

    Path trafficClasses() {
        return directory.resolve("traffic-classes.json");
    }

    Path connectionLog() {
        return directory.resolve("connections");
    }

    Path api() {
        return sockets.address("run/api.sock").getPath();
    }

    Path control() {
        return sockets.address("run/control.sock").getPath();
    }

    Path events() {
        return sockets.address("events.sock").getPath();
    }
}
