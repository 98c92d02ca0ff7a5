package dev.covey.e2e.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;

/** Looks for what a node keeps after all of its workloads have been deleted. */
final class LeftoverCheck {

    /** The value of the singleton's secret. */
    static final String SECRET = "canary-5f0c2e91d7";

    /** Prints one line for each thing that has no owner. The kernel removes the entries that expire. */
    private static final String SCRIPT = """
            found() { sed "s/^/$1: /"; }
            ps -eo state=,comm= | grep -E '^[^Z] (qemu|conmon|haproxy|keepalived|dnsmasq|ledger|httpd)' | found process
            ss -Hltn '( sport = :443 or sport = :8000 or sport = :8080 )' | found socket
            podman ps -a --format '{{.Names}}' 2>/dev/null | found container
            nft list ruleset 2>/dev/null | grep -v ' expires ' | grep -E '[ {](8000|8080)([ ,]|$)' | found rule
            ip -o address | grep -F .160/ | found address
            grep -e /var/lib/covey/guests/ -e /run/covey-disks/ /proc/mounts | found mount
            find /var/lib/covey/guests/{volumes/data,machines} -mindepth 1 -maxdepth 1 2>/dev/null | found disk
            grep -rlsF -D skip %s /var/lib/covey /var/lib/containers /var/log/units.log | found secret
            """.formatted(SECRET);

    private LeftoverCheck() {}

    static void awaitNone(ChaosCluster cluster, LabHost node) {
        cluster.await(
                "nothing is left on " + node.name(),
                Duration.ofMinutes(1),
                () -> assertThat(node.run(SCRIPT)).isEmpty());
    }
}
