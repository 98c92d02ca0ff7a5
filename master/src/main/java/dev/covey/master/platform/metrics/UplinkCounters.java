package dev.covey.master.platform.metrics;

import java.util.Optional;

/**
 * One reading of the kernel's byte counters for the network interface that has a node's default route.
 *
 * @param boot differs after each reboot of the machine
 * @param name the interface's name
 */
public record UplinkCounters(int boot, String name, long receivedBytes, long sentBytes) {
    /** Returns the traffic since an earlier reading; empty if the interface was replaced in between. */
    public Optional<UplinkCounters> since(UplinkCounters earlier) {
        if (boot != earlier.boot) {
            return Optional.of(this);
        }
        var added =
                new UplinkCounters(boot, name, receivedBytes - earlier.receivedBytes, sentBytes - earlier.sentBytes);
        return Optional.of(added)
                .filter(_ -> name.equals(earlier.name) && added.receivedBytes >= 0 && added.sentBytes >= 0);
    }
}
