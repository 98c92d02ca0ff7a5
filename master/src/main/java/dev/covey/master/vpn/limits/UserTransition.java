package dev.covey.master.vpn.limits;

import dev.covey.model.Resource;
import dev.covey.model.cluster.access.ResetSchedule;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.UserStatus.State;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The change to a user that results from the current time, their traffic and their plan. It depends only on stored
 * rows. A new active master therefore catches up on changes that fell due during the failover, and repeats none.
 *
 * @param events what the webhook is told; none unless it wants users' events
 * @param limitedByOwner whether only the owner's quota stops the user, which has an event of its own
 */
record UserTransition(UserSpec spec, UserStatus status, List<UserEvent> events, boolean limitedByOwner) {

    private static final long USUAL_REMINDER = 72;

    /** Returns the stored status, or the one that needs no row. */
    static UserStatus statusOf(Resource<UserSpec, UserStatus> user) {
        return user.status()
                .orElseGet(() -> new UserStatus(State.ACTIVE, user.meta().createdAt()));
    }

    /**
     * Computes the transition.
     *
     * @param spec the user's specification with the current terms of their plan
     * @param quotaExhausted whether the user's owner has used up their data quota
     * @param now cluster time in the cluster's time zone
     * @param reminders the hours before the expiry at which the webhook is told
     * @param announces whether the webhook wants users' events
     */
    static UserTransition of(
            Resource<UserSpec, UserStatus> user,
            UserSpec spec,
            UsageCounter counter,
            boolean quotaExhausted,
            ZonedDateTime now,
            List<Long> reminders,
            boolean announces) {
        Instant time = now.toInstant();
        UserStatus was = statusOf(user);
        long traffic = counter.up() + counter.down();
        boolean firstUse = was.unusedAtBytes().filter(bytes -> traffic > bytes).isPresent();
        UserSettings settings = afterHold(spec.settings(), firstUse, time);

        // The reset of a user who cannot connect anyway waits until they can.
        Optional<Instant> due = was.nextResetAt()
                .filter(at -> !time.isBefore(at) && settings.reset().isPresent());
        boolean resets = due.isPresent() && State.of(settings, 0, time).allowsAccess();
        UserSpec next = (resets ? spec.inNextPeriod(counter.weighted()) : spec).withSettings(settings);
        Instant anchor = settings.resetAnchor().orElse(user.meta().createdAt());
        long used = counter.used(next.usedOffsetBytes());
        State own = State.of(next.inThisPeriod(), used, time);
        boolean limitedByOwner = quotaExhausted && own.allowsAccess();
        State state = limitedByOwner ? State.LIMITED : own;
        boolean awaitsUse = settings.startsOnFirstUse()
                || (announces && traffic == 0 && spec.imported().isEmpty());
        long limit = next.inThisPeriod().dataLimitBytes();
        Optional<Long> reminder = dueReminder(settings, reminders, time).filter(_ -> announces);
        UserStatus status = new UserStatus(
                state,
                state == was.state() ? was.since() : time,
                due.filter(_ -> !resets)
                        .or(() -> settings.reset()
                                .map(text -> ResetSchedule.parse(text).next(now, anchor))),
                Optional.of(traffic).filter(_ -> awaitsUse),
                settings.expiresAt().filter(_ -> reminder.isPresent()),
                reminder.filter(hours -> hours != USUAL_REMINDER),
                Optional.of(limit).filter(_ -> announces && limit > 0 && used >= limit - limit / 5));
        boolean justStarted = spec.settings().startsOnFirstUse() && !settings.startsOnFirstUse();
        List<UserEvent> events =
                announces && !limitedByOwner ? events(user, status, firstUse, traffic, justStarted) : List.of();
        return new UserTransition(next, status, events, limitedByOwner);
    }

    /** Returns when time alone changes the user again. */
    Optional<Instant> nextChange(Instant now, List<Long> reminders) {
        UserSettings settings = spec.settings();
        return Stream.concat(
                        Stream.of(status.nextResetAt(), settings.holdUntil(), settings.expiresAt()),
                        reminders.stream()
                                .map(hours -> settings.expiresAt().map(at -> at.minus(hours, ChronoUnit.HOURS))))
                .flatMap(Optional::stream)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder());
    }

    /** Returns how many hours before the expiry the last reminder was due. */
    static long reminderHours(UserStatus status) {
        return status.announcedHours().orElse(USUAL_REMINDER);
    }

    private static Optional<Long> dueReminder(UserSettings settings, List<Long> reminders, Instant now) {
        return settings.expiresAt()
                .filter(at -> settings.enabled() && now.isBefore(at))
                .flatMap(at -> reminders.stream()
                        .filter(hours -> !now.isBefore(at.minus(hours, ChronoUnit.HOURS)))
                        .min(Comparator.naturalOrder()));
    }

    /** A reminder that is due as an account begins is no news. The shop's clock may be a little ahead. */
    private static boolean reminds(Resource<UserSpec, UserStatus> user, UserStatus now) {
        UserStatus was = statusOf(user);
        Instant begun = user.meta().createdAt().plus(1, ChronoUnit.MINUTES);
        return now.announcedExpiry()
                        .filter(at ->
                                at.minus(reminderHours(now), ChronoUnit.HOURS).isAfter(begun))
                        .isPresent()
                && (isNew(was.announcedExpiry(), now.announcedExpiry()) || reminderHours(now) < reminderHours(was));
    }

    private static UserSettings afterHold(UserSettings settings, boolean firstUse, Instant now) {
        boolean overdue = settings.enabled()
                && settings.holdUntil().filter(at -> !now.isBefore(at)).isPresent();
        return settings.startsOnFirstUse() && (firstUse || overdue)
                ? settings.startedAt(now.truncatedTo(ChronoUnit.SECONDS))
                : settings;
    }

    /** A user who is created expired or with used traffic, as by an import, is no news. */
    private static List<UserEvent> events(
            Resource<UserSpec, UserStatus> user, UserStatus now, boolean firstUse, long traffic, boolean justStarted) {
        UserStatus was = statusOf(user);
        boolean changed = now.state() != was.state();
        boolean createdExpired = user.meta().generation() == 1
                && user.spec()
                        .settings()
                        .expiresAt()
                        .filter(user.meta().createdAt()::isAfter)
                        .isPresent();
        return Stream.of(UserEvent.values())
                .filter(event -> switch (event) {
                    case FIRST_CONNECTED -> firstUse;
                    case NEAR_LIMIT ->
                        traffic > 0 && now.state().allowsAccess() && isNew(was.announcedLimit(), now.announcedLimit());
                    case LIMITED -> traffic > 0 && changed && now.state() == State.LIMITED;
                    case EXPIRING -> !justStarted && reminds(user, now);
                    case EXPIRED -> !createdExpired && changed && now.state() == State.EXPIRED;
                })
                .toList();
    }

    private static boolean isNew(Optional<?> was, Optional<?> now) {
        return now.isPresent() && !now.equals(was);
    }
}
