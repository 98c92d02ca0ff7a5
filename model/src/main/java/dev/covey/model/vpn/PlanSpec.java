package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.access.ResellerVisible;
import dev.covey.model.cluster.access.ResetSchedule;
import java.util.List;
import java.util.Optional;

/**
 * A named set of settings for VPN users.
 *
 * @param dataLimitBytes The data limit; 0 for none.
 * @param reset When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary
 *     (on the user's own day of the month), or every so many days, such as 30d.
 * @param durationSeconds How long an account lasts from when it is put on the plan; 0 to leave its expiry alone.
 * @param onHold Whether the duration only starts with the first use.
 * @param routes The routes that its users may use; none for all.
 * @param deviceLimit How many devices may fetch the subscription; 0 for any number.
 * @param addressLimit From how many addresses a user may connect at once; 0 for any number.
 * @param speedLimitMbps The whole megabits per second that a user gets in each direction on each worker; 0 for no
 *     limit.
 */
public record PlanSpec(
        @Setting(byDefault = "0", option = "--limit", format = ValueFormat.TRAFFIC, min = 0)
        long dataLimitBytes,

        @Setting(label = "PERIOD") Optional<String> reset,

        @Setting(
                byDefault = "0",
                option = "--duration",
                format = ValueFormat.SECONDS,
                min = 0,
                max = UserSettings.MAX_SECONDS)
        long durationSeconds,

        @Setting(byDefault = "false") boolean onHold,

        @Setting(byDefault = "[]", option = "--route", refersTo = RouteSpec.class)
        List<String> routes,

        @Setting(min = 0, max = UserSettings.MAX_DEVICES, label = "N")
        Optional<Integer> deviceLimit,

        @Setting(min = 0, max = UserSettings.MAX_DEVICES, label = "N")
        Optional<Integer> addressLimit,

        @Setting(min = 0, max = UserSettings.MAX_MBPS, option = "--speed-limit", label = "MBPS")
        Optional<Integer> speedLimitMbps)
        implements ResourceSpec, ResellerVisible {

    public PlanSpec {
        FieldChecks.range("dataLimitBytes", dataLimitBytes, 0, Long.MAX_VALUE);
        FieldChecks.range("durationSeconds", durationSeconds, 0, UserSettings.MAX_SECONDS);
        FieldChecks.require(!onHold || durationSeconds > 0, "onHold", "needs a duration.");
        routes = List.copyOf(routes);
        FieldChecks.maxCount("routes", routes.size(), 64);
        reset = ResetSchedule.checked("reset", reset);
        deviceLimit = FieldChecks.positiveOrNone("deviceLimit", deviceLimit, UserSettings.MAX_DEVICES);
        speedLimitMbps = FieldChecks.positiveOrNone("speedLimitMbps", speedLimitMbps, UserSettings.MAX_MBPS);
        addressLimit = FieldChecks.positiveOrNone("addressLimit", addressLimit, UserSettings.MAX_DEVICES);
    }
}
