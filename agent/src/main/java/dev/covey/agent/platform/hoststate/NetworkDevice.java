package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.KernelFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A network interface of this machine, as /sys shows it (sysfs-class-net in the kernel's documentation).
 *
 * @param index distinguishes this interface from a later one with the same name
 */
public record NetworkDevice(String name, int index) {
    private static final Path DEVICES = Path.of("/sys/class/net");
    private static final int IFF_UP = 1;

    /** Returns the interface with a name, if there is one. */
    public static Optional<NetworkDevice> find(String name) {
        String index =
                KernelFiles.read(DEVICES.resolve(name).resolve("ifindex")).strip();
        return index.isEmpty() ? Optional.empty() : Optional.of(new NetworkDevice(name, Integer.parseInt(index)));
    }

    /** Returns the interfaces whose names begin with a prefix, sorted by name. */
    public static List<NetworkDevice> startingWith(String prefix) {
        return named(DEVICES.toFile().list((_, name) -> name.startsWith(prefix)));
    }

    private static List<NetworkDevice> named(String @Nullable [] names) {
        return Stream.of(Objects.requireNonNullElse(names, new String[0]))
                .sorted()
                .flatMap(name -> find(name).stream())
                .toList();
    }

    /** Returns the ports of a bridge, sorted by name. */
    public List<NetworkDevice> ports() {
        return named(file("brif").toFile().list());
    }

    /** Returns whether this very interface still exists. */
    public boolean exists() {
        return find(name).equals(Optional.of(this));
    }

    /** Returns whether it is administratively up. */
    public boolean isUp() {
        String flags = attribute("flags");
        return !flags.isEmpty() && (Integer.decode(flags) & IFF_UP) != 0;
    }

    /** Returns the path of an attribute, such as {@code brport/hairpin_mode}. */
    public Path file(String attribute) {
        return DEVICES.resolve(name).resolve(attribute);
    }

    /** Returns the value of an attribute, such as {@code mtu}; empty if it has none. */
    public String attribute(String attribute) {
        return KernelFiles.read(file(attribute)).strip();
    }
}
