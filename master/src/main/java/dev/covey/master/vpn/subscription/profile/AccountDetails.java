package dev.covey.master.vpn.subscription.profile;

import java.time.LocalDate;
import java.util.List;

/**
 * The devices and the recent traffic of a user.
 *
 * @param deviceLimit 0 for none
 * @param devices the ids of those that get the servers
 * @param traffic oldest first; empty unless the page was requested
 */
public record AccountDetails(int deviceLimit, List<String> devices, List<DailyTraffic> traffic) {
    /** No device limit and no traffic. */
    public static final AccountDetails NONE = new AccountDetails(0, List.of(), List.of());

    /** The bytes that counted against the limit on a day of the cluster's time zone. */
    public record DailyTraffic(LocalDate day, long bytes) {}

    /** Returns whether only known devices get the servers. */
    public boolean limitsDevices() {
        return deviceLimit > 0;
    }
}
