package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Files in /proc/sys and /sys that must hold a value. */
public record KernelSettings(List<Setting> settings) implements HostResource {
    private static final Path IPV4 = Path.of("/proc/sys/net/ipv4");

    /**
     * One file and its value.
     *
     * @param device the interface that it belongs to. The setting ends with that interface
     */
    public record Setting(Path file, String value, Optional<NetworkDevice> device) {
        /** Returns a setting of IPv4 for the machine, such as {@code ip_forward}. */
        public static Setting ipv4(String name, String value) {
            return new Setting(IPV4.resolve(name), value, Optional.empty());
        }

        /**
         * Returns a setting of IPv4 for one interface.
         *
         * @param group {@code conf} or {@code neigh}
         */
        public static Setting ipv4(NetworkDevice device, String group, String name, String value) {
            return new Setting(IPV4.resolve(group).resolve(device.name()).resolve(name), value, Optional.of(device));
        }

        /** Returns the settings with which an interface answers ARP requests for routed addresses, without a delay. */
        public static List<Setting> proxyArp(NetworkDevice device) {
            return List.of(ipv4(device, "conf", "proxy_arp", "1"), ipv4(device, "neigh", "proxy_delay", "0"));
        }

        /** Returns the file's present value; empty if it does not exist. */
        public String actual() {
            return KernelFiles.read(file).strip();
        }

        private boolean differs() {
            String actual = actual();
            return !actual.isEmpty()
                    && !actual.equals(value)
                    && device.map(NetworkDevice::exists).orElse(true);
        }
    }

    public KernelSettings {
        settings = List.copyOf(settings);
    }

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    @Override
    public Optional<String> drift() {
        return settings.stream()
                .filter(Setting::differs)
                .findFirst()
                .map(each -> "%s was not %s.".formatted(each.file(), each.value()));
    }

    @Override
    public void apply() throws IOException {
        for (Setting each : settings) {
            try {
                if (each.differs()) {
                    Files.writeString(each.file(), each.value());
                }
            } catch (IOException e) {
                if (each.differs()) { // otherwise its interface has just been removed
                    throw new IOException("Cannot write %s.".formatted(each.file()), e);
                }
            }
        }
    }

    @Override
    public String remedy() {
        return settings.stream()
                .filter(Setting::differs)
                .findFirst()
                .map(each -> "Run 'echo %s >%s' as root.".formatted(each.value(), each.file()))
                .orElse("");
    }
}
