package dev.covey.agent.platform.session;

import dev.covey.model.Epoch;
import dev.covey.wire.v1.EpochMark;

/** Converts epochs to and from their wire form. */
final class EpochMarks {

    private EpochMarks() {}

    static Epoch epoch(EpochMark mark) {
        return new Epoch(mark.getIncarnation(), mark.getTerm());
    }

    static EpochMark mark(Epoch epoch) {
        return EpochMark.newBuilder()
                .setIncarnation(epoch.incarnation())
                .setTerm(epoch.term())
                .build();
    }
}
