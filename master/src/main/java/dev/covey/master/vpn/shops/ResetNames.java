package dev.covey.master.vpn.shops;

import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.access.ResetSchedule;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** A panel's names for the schedules by which usage is reset. */
record ResetNames(String field, Map<String, String> schedules) {
    /** Marzban counts from the last reset. */
    static final ResetNames MARZBAN = new ResetNames(
            "data_limit_reset_strategy",
            Map.of("no_reset", "never", "day", "1d", "week", "7d", "month", "30d", "year", "365d"));

    static final ResetNames REMNAWAVE = new ResetNames(
            "trafficLimitStrategy",
            Map.of(
                    "NO_RESET",
                    "never",
                    "DAY",
                    "daily",
                    "WEEK",
                    "weekly",
                    "MONTH",
                    "monthly",
                    "MONTH_ROLLING",
                    "anniversary"));

    /** Returns the name of a user's schedule, or else of one with about the same period. */
    String of(ShopUser user) {
        String own = user.spec().settings().reset().orElse("never");
        return schedules.entrySet().stream()
                .min(Comparator.comparing((Map.Entry<String, String> each) ->
                                !each.getValue().equals(own))
                        .thenComparingLong(each -> Math.abs(days(each.getValue()) - days(own)))
                        .thenComparing(Map.Entry::getKey))
                .orElseThrow()
                .getKey();
    }

    /** Adds a schedule to a patch, unless the shop only repeats what it was told. */
    void addTo(ObjectNode patch, Optional<String> name, Optional<ShopUser> user) {
        name.filter(_ -> !user.map(this::of).equals(name)).ifPresent(given -> {
            FieldChecks.that(schedules.containsKey(given), field, "one of " + new TreeSet<>(schedules.keySet()), given);
            patch.put("reset", schedules.get(given));
        });
    }

    private static long days(String schedule) {
        return schedule.equals("never")
                ? Integer.MAX_VALUE
                : switch (ResetSchedule.parse(schedule)) {
                    case ResetSchedule.Daily _ -> 1;
                    case ResetSchedule.Weekly _ -> 7;
                    case ResetSchedule.Monthly _, ResetSchedule.Anniversary _ -> 30;
                    case ResetSchedule.Rolling(Duration period) -> period.toDays();
                };
    }
}
