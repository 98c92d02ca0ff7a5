package dev.covey.master.vpn.users;

import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.vpn.limits.PlanTerms;
import dev.covey.model.FieldChecks;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Resource;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.UserAllowance;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The actions with which a shop sells or takes back time and data. They refuse a user who has no such limit. */
final class UserTopUps {

    static final Verb EXTEND =
            new Verb("extend", "Adds time to a user's account; to an expired one, from now.", "is extended", "", false);
    static final Verb SHORTEN =
            new Verb("shorten", "Takes time off a user's account, as for a refund.", "has less time", "", false);
    static final Verb ADD_DATA = new Verb(
            "add-data", "Gives a user more data, in every period or only in this one.", "has more data", "", false);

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
            checkTime(seconds);
        }

        ResourceKind.Edit<UserSpec, UserStatus> edit() {
            return (user, change) -> write(
                    user,
                    change,
                    user.spec()
                            .withSettings(extended(
                                    limitedInTime(user), change.context().now())),
                    "added %d seconds".formatted(seconds));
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
     * Time to take off an account.
     *
     * @param seconds From one second to ten years.
     */
    record ShortenRequest(
            @RequestOption(
                    name = "--by",
                    required = true,
                    format = ValueFormat.SECONDS,
                    description = "The time to take off, such as 30d.")
            long seconds) {
        ShortenRequest {
            checkTime(seconds);
        }

        ResourceKind.Edit<UserSpec, UserStatus> edit() {
            return (user, change) -> write(
                    user,
                    change,
                    user.spec()
                            .withSettings(shortened(
                                    limitedInTime(user), change.context().now())),
                    "removed %d seconds".formatted(seconds));
        }

        /** A hold of no time would be no limit, so the account expires instead. */
        private UserSettings shortened(UserSettings old, Instant now) {
            if (!old.startsOnFirstUse()) {
                return old.withExpiry(old.expiresAt().map(end -> end.minusSeconds(seconds)));
            }
            long left = old.holdSeconds().orElseThrow() - seconds;
            return left > 0
                    ? old.withHold(left)
                    : old.withHold(0).withExpiry(Optional.of(now.truncatedTo(ChronoUnit.SECONDS)));
        }
    }

    private static void checkTime(long seconds) {
        FieldChecks.require(
                seconds > 0 && seconds <= Duration.ofDays(3660).toSeconds(),
                "seconds",
                "must be more than zero and at most ten years.");
    }

    private static UserSettings limitedInTime(Resource<UserSpec, UserStatus> user) {
        UserSettings settings = user.spec().settings();
        if (settings.expiresAt().isEmpty() && !settings.startsOnFirstUse()) {
            throw CommandPreconditions.conflict(
                    "unlimited", "User '%s' never expires. Set an expiry date first.".formatted(user.name()));
        }
        return settings;
    }

    /**
     * Data to add to a limit.
     *
     * @param bytes From one byte to 1 PB.
     * @param once Whether it lasts only until the usage is next reset. Otherwise it raises the limit of every period.
     */
    record AddDataRequest(
            @RequestOption(
                    name = "--amount",
                    required = true,
                    format = ValueFormat.TRAFFIC,
                    description = "The data to add, such as 50GB.")
            long bytes,

            @RequestOption Optional<Boolean> once) {
        AddDataRequest {
            FieldChecks.range("bytes", bytes, 1, MAX_BYTES);
        }

        ResourceKind.Edit<UserSpec, UserStatus> edit() {
            return (user, change) -> {
                UserSpec old = user.spec();
                long limit = old.settings().dataLimitBytes();
                if (limit == 0) {
                    throw CommandPreconditions.conflict(
                            "unlimited", "User '%s' has no data limit. Set one first.".formatted(user.name()));
                }
                UserAllowance has = PlanTerms.allowanceOf(old);
                UserSpec next = once.orElse(false)
                        ? PlanTerms.withAllowance(old, has.withTopUpBytes(has.topUpBytes() + bytes), change.resources())
                        : PlanTerms.withAllowance(
                                old.withSettings(old.settings().withDataLimit(UserAllowance.raised(limit, bytes))),
                                has.withAddedBytes(has.addedBytes() + bytes),
                                change.resources());
                return write(
                        user, change, next, "added %d bytes%s".formatted(bytes, once.orElse(false) ? " once" : ""));
            };
        }
    }

    private static CommandPlan write(
            Resource<UserSpec, UserStatus> user, ResourceChange change, UserSpec next, String detail) {
        change.builder().update(user, next);
        return change.plan("name %s, %s".formatted(user.name(), detail));
    }
}
