package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import java.util.List;

/**
 * An instance that says itself when it runs: ten times a second it writes down the time since the machine was started,
 * which is the same for all test hosts.
 */
public final class HeartbeatInstance {

    /** The end of the command line that makes it. */
    public static final String RUN = " --image web --flavor small"
            + " -- /bin/sh -c 'while :; do cat /proc/uptime >>/www/beats; sleep 0.1; done'";

    private static final String READ =
            "for each in $(podman ps -aq); do cat $(podman mount $each)/www/beats; done" + " 2>/dev/null || :";

    private HeartbeatInstance() {}

    /** When the one container on a host ran, in seconds. */
    public static List<Double> of(LabHost host) {
        return host.run(READ)
                .lines()
                .filter(line -> line.matches("[0-9.]+ [0-9.]+"))
                .map(line -> Double.parseDouble(line.split(" ", -1)[0]))
                .toList();
    }

    /** The same clock now. */
    public static double now(LabHost host) {
        return Double.parseDouble(host.run("cut -d ' ' -f 1 /proc/uptime").strip());
    }
}
