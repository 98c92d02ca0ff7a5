package dev.covey.agent.cluster.firewall;

import dev.covey.pki.secretfile.SecretFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The systemd unit that loads the confirmed rules before any network interface is configured.
 *
 * @param runner runs a command and throws if it fails
 */
record FirewallBootUnit(String name, Consumer<String[]> runner) {
    private static final Path UNITS = Path.of("/etc/systemd/system");

    private static String text(Path nft, Path rules, Path stopMarker) {
        return """
        [Unit]
        Description=Covey firewall
        DefaultDependencies=no
        Wants=network-pre.target
        Before=network-pre.target
        # The default configuration of nftables.service flushes every table.
        After=nftables.service
        RequiresMountsFor="%2$s"
        ConditionPathExists=%2$s
        ConditionPathExists=!%3$s

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart="%1$s" -f "%2$s"

        [Install]
        WantedBy=sysinit.target
        """.formatted(escaped(nft), escaped(rules), escaped(stopMarker));
    }

    static boolean hasSystemd() {
        return Files.isDirectory(Path.of("/run/systemd/system"));
    }

    void install(Path nft, Path rules, Path stopMarker) {
        if (hasSystemd() && !Files.exists(UNITS.resolve("sysinit.target.wants").resolve(name))) {
            Path draft = rules.resolveSibling(name);
            SecretFile.write(draft, text(nft, rules, stopMarker));
            unconfined("install", "-m", "644", draft.toString(), UNITS.toString());
            unconfined("sync", UNITS.resolve(name).toString());
            unconfined("systemctl", "enable", name);
            unconfined(
                    "sync",
                    UNITS.toString(),
                    UNITS.resolve("sysinit.target.wants").toString());
            SecretFile.delete(draft);
        }
    }

    void remove() {
        if (hasSystemd() && Files.exists(UNITS.resolve(name))) {
            unconfined("systemctl", "disable", "--now", name);
            unconfined("rm", UNITS.resolve(name).toString());
            unconfined("sync", UNITS.toString());
        }
    }

    /** Runs a command outside the node's own unit, in which /etc is read-only. */
    private void unconfined(String... command) {
        runner.accept(Stream.concat(
                        Stream.of("systemd-run", "--quiet", "--collect", "--service-type=oneshot"), Stream.of(command))
                .toArray(String[]::new));
    }

    private static String escaped(Path path) {
        return path.toString().replace("%", "%%");
    }
}
