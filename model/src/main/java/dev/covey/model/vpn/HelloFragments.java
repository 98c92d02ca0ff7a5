package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;

/**
 * How an app splits the start of a connection, so that a censor does not see the server name in one piece.
 *
 * @param bytes the size of each piece
 * @param delayMillis the pause after each piece
 * @param packets {@code tlshello} to split the ClientHello into TLS records, or the range of the writes to split into
 *     TCP segments, from 1
 */
public record HelloFragments(NumberRange bytes, NumberRange delayMillis, String packets) {
    private static final String FIELD = "fragment";
    private static final String RECORDS = "tlshello";
    private static final int TYPICAL_HELLO_BYTES = 1800;

    /** A shared port waits ten seconds for a ClientHello. */
    private static final int MAX_TOTAL_MILLIS = 8000;

    /** Reads {@code BYTES,DELAY[,PACKETS]} as share links have it, or refuses it with a problem. */
    static HelloFragments parse(String text) {
        String[] parts = text.split(",", -1);
        FieldChecks.that(
                parts.length == 2 || parts.length == 3, FIELD, "bytes and milliseconds, such as 100-200,10-20", text);
        NumberRange bytes = NumberRange.parse(FIELD, parts[0], 1, 16_384);
        NumberRange delay = NumberRange.parse(FIELD, parts[1], 0, 1000);
        FieldChecks.require(
                TYPICAL_HELLO_BYTES * (delay.min() + delay.max()) / (bytes.min() + bytes.max()) <= MAX_TOTAL_MILLIS,
                FIELD,
                "would delay each connection by more than 8 seconds. Use larger pieces or a shorter delay.");
        return new HelloFragments(
                bytes,
                delay,
                parts.length == 2 || parts[2].equals(RECORDS)
                        ? RECORDS
                        : NumberRange.parse(FIELD, parts[2], 1, 100).toString());
    }

    /** Whether each piece is a TLS record of its own. */
    public boolean splitsRecords() {
        return packets.equals(RECORDS);
    }

    @Override
    public String toString() {
        return bytes + "," + delayMillis + "," + packets;
    }
}
