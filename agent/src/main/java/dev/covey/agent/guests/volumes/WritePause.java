package dev.covey.agent.guests.volumes;

import java.io.IOException;

/** Holds back a guest's writes for a moment, so that a copy of its volumes can catch up with them. */
@FunctionalInterface
public interface WritePause {
    /** For a guest that is stopped or paused already. */
    WritePause NONE = Round::copy;

    /** Copies what has changed since the round before. */
    @FunctionalInterface
    interface Round {
        /** A round with less than this takes a few milliseconds. */
        long SHORT_BYTES = 2 << 20;

        /** A guest may write faster than it can be copied. */
        int MAX_ROUNDS = 8;

        /** Returns how many bytes had changed. */
        long copy() throws IOException;

        /** Runs rounds until one is short, or until they stop getting shorter. */
        static void converge(Round round) throws IOException {
            long previous = Long.MAX_VALUE;
            for (int count = 0; count < MAX_ROUNDS; count++) {
                long bytes = round.copy();
                if (bytes <= SHORT_BYTES || bytes >= previous) {
                    return;
                }
                previous = bytes;
            }
        }
    }

    /** Runs any number of rounds. The guest writes nothing during the last one. */
    void around(Round round) throws IOException;
}
