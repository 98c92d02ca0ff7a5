package dev.covey.runtime.resource;

import dev.covey.runtime.ids.IdGenerator;
import java.time.Instant;
import java.util.HexFormat;

/** Generates time-ordered ids for events and audit log entries. */
public final class TimeOrderedIds {

    /** The number of characters in an id. */
    public static final int LENGTH = 21;

    private TimeOrderedIds() {}

    /** Returns a millisecond timestamp in 12 hexadecimal digits, a dash and 8 random digits. */
    public static String id(Instant at, IdGenerator ids) {
        String millis = HexFormat.of().toHexDigits(Math.max(0, at.toEpochMilli()), 12);
        return millis + "-" + HexFormat.of().formatHex(ids.secret(4));
    }
}
