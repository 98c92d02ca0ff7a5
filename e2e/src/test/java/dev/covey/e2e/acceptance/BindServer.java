package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;

import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;

/** BIND on a host: the primary server of {@code example.org}, which takes signed updates. */
public final class BindServer {

    /** The name that the key may change. */
    public static final String NAME = "covey.example.org";

    private static final Duration SHORT = Duration.ofSeconds(20);

    private final LabHost host;

    private BindServer(LabHost host) {
        this.host = host;
    }

    /** Starts it. */
    public static BindServer on(LabHost host) {
        String named = TestMachines.program("named", "COVEY_NAMED");
        host.run("""
                mkdir -p /run/named /var/lib/bind
                tsig-keygen covey >/etc/bind/covey.key
                cat >/var/lib/bind/example.org <<'END'
                $TTL 60
                @ SOA ns hostmaster 1 60 60 60 60
                @ NS ns
                ns A 10.77.0.53
                END
                cat >/etc/bind/test.conf <<'END'
                include "/etc/bind/covey.key";
                controls { };
                options {
                    directory "/var/lib/bind"; pid-file none; listen-on-v6 { none; };
                    recursion no; dnssec-validation no;
                };
                zone "example.org" {
                    type primary; file "/var/lib/bind/example.org";
                    update-policy { grant covey subdomain covey.example.org; };
                };
                END
                """);
        host.start("named", named + " -g -c /etc/bind/test.conf");
        until("it listens", () -> host.exitOf(SHORT, "echo >/dev/tcp/127.0.0.1/53") == 0);
        return new BindServer(host);
    }

    /** The key, as a file for whoever may update the name. */
    public String key() {
        return host.run("cat /etc/bind/covey.key");
    }

    /** Has another host ask it. */
    public void serves(LabHost other) {
        other.run("printf 'nameserver %s\\n' >/etc/resolv.conf".formatted(host.address()));
    }

    /** The addresses that a host finds for the name. */
    public static List<String> addresses(LabHost host) {
        return addresses(host, NAME);
    }

    /** The addresses that a host finds for another name. */
    public static List<String> addresses(LabHost host, String name) {
        return host.tried(SHORT, "getent ahostsv4 %s | cut -d' ' -f1 | sort -u".formatted(name))
                .lines()
                .toList();
    }
}
