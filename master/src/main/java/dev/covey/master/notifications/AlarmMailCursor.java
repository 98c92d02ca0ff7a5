package dev.covey.master.notifications;

import java.time.Instant;

/**
 * The stored position up to which alarms have been emailed. Written before a letter is sent, and after.
 *
 * @param mailed the key of the last event that was, or need not be
 * @param sending the key of the last event in the letter that is under way; empty for none
 * @param epoch in which that letter was last sent
 * @param restsUntil cluster time before which no other letter goes
 * @param failing whether the last letter could not be sent
 */
record AlarmMailCursor(String mailed, String sending, String epoch, Instant restsUntil, boolean failing) {

    boolean isUnderWay() {
        return !sending.isEmpty();
    }

    AlarmMailCursor sending(String last, String now) {
        return new AlarmMailCursor(mailed, last, now, restsUntil, failing);
    }

    AlarmMailCursor sent(Instant until) {
        return new AlarmMailCursor(sending, "", "", until, false);
    }

    AlarmMailCursor failed(Instant until) {
        return new AlarmMailCursor(mailed, "", "", until, true);
    }
}
