package dev.covey.e2e.acceptance.vpn;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;

/** A VPN client that Covey's authors did not write. Each runs the profile of a subscription link as it comes. */
enum SubscribedApp {
    XRAY("xray", "COVEY_XRAY", "run -c", 10808),
    SING_BOX("sing-box", "COVEY_SING_BOX", "run -c", 2080),
    SING_BOX_TUN("sing-box-tun", "COVEY_SING_BOX", "run -c", 0),
    MIHOMO("mihomo", "COVEY_MIHOMO", "-d /root/mihomo -f", 7890);

    /** The file on the client's host with the certificates that apps trust. */
    static final String TRUSTED = "/root/trusted.crt";

    final String format;

    /** 0 for an app that captures the device. */
    final int socksPort;

    private final String variable;
    private final String arguments;

    SubscribedApp(String format, String variable, String arguments, int socksPort) {
        this.format = format;
        this.variable = variable;
        this.arguments = arguments;
        this.socksPort = socksPort;
    }

    /** Fetches a profile and starts the app with it. */
    RunningProcess start(LabHost host, String url) {
        String file = "/root/%s.json".formatted(format);
        // The format xray is an array, here of one configuration.
        host.run("set -o pipefail; curl -fsk '%s' | sed 's/^\\[//; s/]$//' >%s".formatted(url, file));
        return host.start(
                format,
                "env SSL_CERT_FILE=%s %s %s %s"
                        .formatted(
                                TRUSTED, TestMachines.program(format.replace("-tun", ""), variable), arguments, file));
    }
}
