package dev.covey.master.vpn.users;

import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The actions that add time or data to a user's expiry date or data limit. They do not change a user who has no such
 * limit.
 */
final class UserTopUps {

    static final Verb EXTEND = new Verb(
            "extend",
            "Adds time to a user's account; to an expired one, from now.",
            "is extended if it has an end",
            "",
            false);
    static final Verb ADD_DATA =
            new Verb("add-data", "Raises a user's data limit.", "has more data if it has a limit", "", false);

    private static final Instant LAST_DATE = Instant.parse("9999-12-30T00:00:00Z");
    private static final long MAX_BYTES = 1_000_000_000_000_000L;

    private UserTopUps() {}

    /**
     * Time to add to an account.
     *
     * @param seconds From one second to ten years.
     */
    record ExtendRequest(
            @RequestOption(
                    name = "--by",
                    required = true,
                    format = ValueFormat.SECONDS,
                    description = "The time to add, such as 30d.")
            long seconds) {

        ExtendRequest {
            FieldChecks.require(
                    seconds > 0 && seconds <= Duration.ofDays(3660).toSeconds(),
                    "seconds",
                    "must be more than zero and at most ten years.");
        }

        ResourceKind.Edit<UserSpec, UserStatus> edit() {
            return (user, change) -> write(
                    user,
                    change,
                    extended(user.spec().settings(), change.context().now()),
                    seconds + " seconds");
        }

        private UserSettings extended(UserSettings old, Instant now) {
            if (old.startsOnFirstUse()) {
                return old.withHold(old.holdSeconds().orElseThrow() + seconds);
            }
            FieldChecks.require(
                    old.expiresAt()
                            .filter(LAST_DATE.minusSeconds(seconds)::isBefore)
                            .isEmpty(),
                    "seconds",
                    "would move the expiry past the year 9999.");
            return old.withExpiry(old.expiresAt()
                    .map(end -> (end.isAfter(now) ? end : now.truncatedTo(ChronoUnit.SECONDS)).plusSeconds(seconds)));
        }
    }

    /**
     * Data to add to a limit.
     *
     * @param bytes From one byte to 1 PB.
     */
    record AddDataRequest(
            @RequestOption(
                    name = "--amount",
                    required = true,
                    format = ValueFormat.TRAFFIC,
                    description = "The data to add, such as 50GB.")
            long bytes) {

        AddDataRequest {
            FieldChecks.range("bytes", bytes, 1, MAX_BYTES);
        }

        ResourceKind.Edit<UserSpec, UserStatus> edit() {
            return (user, change) -> {
                UserSettings old = user.spec().settings();
                long limit = Math.min(old.dataLimitBytes(), Long.MAX_VALUE - bytes) + bytes;
                return write(
                        user, change, old.dataLimitBytes() == 0 ? old : old.withDataLimit(limit), bytes + " bytes");
            };
        }
    }

    private static CommandPlan write(
            Resource<UserSpec, UserStatus> user, ResourceChange change, UserSettings next, String added) {
        if (!next.equals(user.spec().settings())) {
            change.builder().update(user, user.spec().withSettings(next));
        }
        return change.plan("name %s, added %s".formatted(user.name(), added));
    }
}
