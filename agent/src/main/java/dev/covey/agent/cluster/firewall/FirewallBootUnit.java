package dev.covey.agent.cluster.firewall;

import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The systemd unit that loads the confirmed rules before any network interface is configured. */
record FirewallBootUnit(String name) {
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

    void install(Path nft, Path rules, Path stopMarker) throws IOException {
        if (UnconfinedCommand.hasSystemd()
                && !Files.exists(UNITS.resolve("sysinit.target.wants").resolve(name))) {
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

    void remove() throws IOException {
        if (UnconfinedCommand.hasSystemd() && Files.exists(UNITS.resolve(name))) {
            unconfined("systemctl", "disable", "--now", name);
            unconfined("rm", UNITS.resolve(name).toString());
            unconfined("sync", UNITS.toString());
        }
    }

    private static void unconfined(String... command) throws IOException {
        UnconfinedCommand.run(Duration.ofMinutes(1), List.of(command));
    }

    private static String escaped(Path path) {
        return path.toString().replace("%", "%%");
    }
}
