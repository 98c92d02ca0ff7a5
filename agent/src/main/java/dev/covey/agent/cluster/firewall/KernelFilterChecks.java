package dev.covey.agent.cluster.firewall;

import dev.covey.wire.v1.FirewallRuleset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds kernel settings under which the firewall would not work as configured. */
final class KernelFilterChecks {
    private KernelFilterChecks() {}

    /** Returns warnings, given the directory {@code /proc/sys/net}. */
    static List<String> warnings(Path settings, FirewallRuleset ruleset) {
        List<String> warnings = new ArrayList<>();
        if (read(settings.resolve("netfilter/nf_conntrack_count"))
                > 0.8 * read(settings.resolve("netfilter/nf_conntrack_max"))) {
            warnings.add("The connection tracking table is over 80% full. Raise the sysctl"
                    + " net.netfilter.nf_conntrack_max.");
        }
        if (ruleset.getRulesList().stream()
                        .anyMatch(rule -> !rule.getInstanceAddress().isEmpty())
                && read(settings.resolve("bridge/bridge-nf-call-iptables")) == 0) {
            warnings.add("Traffic between instances on this node is not filtered. Load the module"
                    + " br_netfilter and set net.bridge.bridge-nf-call-iptables=1.");
        }
        return warnings;
    }

    private static long read(Path setting) {
        // A sysctl must be read in one call, which Files.readString does not do.
        try (Stream<String> lines = Files.lines(setting)) {
            return lines.findFirst().map(Long::parseLong).orElse(0L);
        } catch (IOException e) {
            return 0; // the module is not loaded
        }
    }
}
