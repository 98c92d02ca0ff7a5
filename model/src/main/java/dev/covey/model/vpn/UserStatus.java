package dev.covey.model.vpn;

import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.OpenEnum;
import dev.covey.model.Resource;
import dev.covey.model.ResourceStatus;
import dev.covey.model.SinceLevel;
import java.time.Instant;
import java.util.Optional;

/**
 * The access state of a VPN user, written by the user limit controller.
 *
 * @param since cluster time of the last state change
 * @param nextResetAt when the usage returns to zero; in the past while that waits for a disabled or expired user
 * @param unusedAtBytes the lifetime traffic that a first use exceeds; present while a hold or the webhook waits for it
 * @param announcedExpiry the expiry date whose approach was sent to the webhook
 * @param announcedHours how many hours before that date the last reminder was due; absent for 72
 * @param announcedLimit the data limit in bytes whose approach was sent to the webhook
 */
@OmitsAbsentFields
public record UserStatus(
        State state,
        Instant since,
        Optional<Instant> nextResetAt,
        Optional<Long> unusedAtBytes,
        Optional<Instant> announcedExpiry,
        @SinceLevel(3) Optional<Long> announcedHours,
        Optional<Long> announcedLimit)
        implements ResourceStatus {

    /** Creates a status that waits for nothing. */
    public UserStatus(State state, Instant since) {
        this(state, since, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Returns a user's state. Most users never have another than active, so that needs no stored status. */
    public static State stateOf(Resource<UserSpec, UserStatus> user) {
        return user.status().map(UserStatus::state).orElse(State.ACTIVE);
    }

    /** Whether a user may use the service, and if not, why. */
    @OpenEnum(fallback = "DISABLED")
    public enum State {
        ACTIVE,
        DISABLED,
        LIMITED,
        EXPIRED,
        /** May connect, which starts the account's time. */
        ON_HOLD;

        /** Returns the state of a user who has used so many bytes, at a moment of cluster time. */
        public static State of(UserSettings settings, long usedBytes, Instant now) {
            if (!settings.enabled()) {
                return DISABLED;
            }
            if (settings.expiresAt().filter(end -> !now.isBefore(end)).isPresent()) {
                return EXPIRED;
            }
            if (settings.dataLimitBytes() > 0 && usedBytes >= settings.dataLimitBytes()) {
                return LIMITED;
            }
            return settings.startsOnFirstUse() ? ON_HOLD : ACTIVE;
        }

        /** Returns whether a user in this state may connect. */
        public boolean allowsAccess() {
            return this == ACTIVE || this == ON_HOLD;
        }
    }
}
