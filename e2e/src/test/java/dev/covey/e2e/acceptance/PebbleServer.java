package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import java.nio.file.Path;
import java.time.Duration;

/** Let's Encrypt's test ACME server, on a host that the others know by the name {@code pebble}. */
public final class PebbleServer {

    public static final String DIRECTORY = "acme://pebble/pebble:14000";

    private PebbleServer() {}

    /** Starts it, and saves the root of the certificates that it issues as /root/root.pem on its host. */
    public static void start(LabHost host) {
        String pebble = TestMachines.program("pebble", "COVEY_PEBBLE");
        host.run("""
                cat >/root/pebble.json <<'END'
                {"pebble": {"listenAddress": "0.0.0.0:14000", "httpPort": 80, "tlsPort": 443,
                  "managementListenAddress": "127.0.0.1:15000",
                  "certificate": "%1$s/cert.pem", "privateKey": "%1$s/key.pem",
                  "profiles": {"default": {"description": "", "validityPeriod": 7776000},
                    "shortlived": {"description": "", "validityPeriod": 576000}}}}
                END
                """.formatted(Path.of(pebble).resolveSibling("certs")));
        host.start("pebble", "env PEBBLE_VA_NOSLEEP=1 " + pebble + " -config /root/pebble.json");
        String fetch = "curl -fsk -o /root/root.pem https://127.0.0.1:15000/roots/0 && echo >/dev/tcp/127.0.0.1/14000";
        VpnTestCluster.until("the ACME server listens", () -> host.exitOf(Duration.ofSeconds(20), fetch) == 0);
    }
}
