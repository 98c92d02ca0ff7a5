package dev.covey.runtime.clustertime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Epoch;
import dev.covey.runtime.control.ScriptedStore;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ClusterTimeTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private final FakeClock clock = new FakeClock(START);
    private final ScriptedStore store = new ScriptedStore(new Epoch(1, 1));
    private final ClusterTime time = new ClusterTime(clock);

    private void recorded(Instant at) {
        store.put(ClusterTime.ROW, "{\"millis\":" + at.toEpochMilli() + "}");
    }

    @Test
    void aSingleMasterFollowsTheWallClock() {
        time.begin(store.view(), false);
        clock.advance(Duration.ofMinutes(3));

        assertThat(time.now()).isEqualTo(START.plusSeconds(180));
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void aSingleMasterReportsAOneDayStepAndFollowsItOnlyOnceConfirmed() {
        time.begin(store.view(), false);
        time.now();
        clock.step(Duration.ofDays(1));
        clock.advance(Duration.ofSeconds(10));

        assertThat(time.now()).isEqualTo(START.plusSeconds(10));
        assertThat(time.jump()).map(ClockJump::ahead).contains(Duration.ofDays(1));

        time.set();

        assertThat(time.now()).isEqualTo(START.plusSeconds(10).plus(Duration.ofDays(1)));
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void aCorrectedClockEndsTheAlarm() {
        time.begin(store.view(), false);
        time.now();
        clock.step(Duration.ofDays(1));
        time.now();
        clock.step(Duration.ofDays(-1));
        clock.advance(Duration.ofSeconds(5));

        assertThat(time.now()).isEqualTo(START.plusSeconds(5));
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void clusterTimeNeverGoesBackwardsAndRunsAtHalfSpeedUntilTheClockCatchesUp() {
        time.begin(store.view(), false);
        Instant before = time.now();
        clock.step(Duration.ofMinutes(-10));
        clock.advance(Duration.ofMinutes(4));

        assertThat(time.now()).isEqualTo(before.plusSeconds(120));

        clock.advance(Duration.ofHours(1));

        assertThat(time.now()).isEqualTo(clock.instant());
    }

    @Test
    void amongMastersAStepOfTwoMinutesIsNotFollowed() {
        time.begin(store.view(), true);
        time.recordPeerTime("m2", clock.instant());
        time.recordPeerTime("m3", clock.instant().plusSeconds(2));
        time.now();
        clock.step(Duration.ofMinutes(2));

        assertThat(time.now()).isEqualTo(START);
        assertThat(time.jump()).isPresent();
    }

    @Test
    void oneOtherMasterThatIsWrongIsOutvoted() {
        time.begin(store.view(), true);
        time.recordPeerTime("m2", Instant.EPOCH);
        time.recordPeerTime("m3", clock.instant());

        assertThat(time.now()).isEqualTo(START);
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void aStepThatAllMastersMadeIsFollowed() {
        time.begin(store.view(), true);
        time.recordPeerTime("m2", clock.instant());
        time.now();
        clock.step(Duration.ofMinutes(30));
        time.recordPeerTime("m2", clock.instant());

        assertThat(time.now()).isEqualTo(START.plus(Duration.ofMinutes(30)));
    }

    @Test
    void aNewLeaderBeginsNoEarlierThanWhatWasRecorded() {
        recorded(START.plus(Duration.ofDays(2)));
        time.begin(store.view(), false);
        clock.advance(Duration.ofSeconds(1));

        assertThat(time.now()).isEqualTo(START.plus(Duration.ofDays(2)).plusSeconds(1));
        assertThat(time.jump())
                .map(ClockJump::why)
                .hasValueSatisfying(w -> assertThat(w).contains("behind"));
    }

    @Test
    void aNewLeaderWhoseClockIsADayAheadWaitsForTheOthersAndDoesNotFollow() {
        recorded(START.minus(Duration.ofDays(1)));
        time.begin(store.view(), true);
        assertThat(time.now()).isEqualTo(START.minus(Duration.ofDays(1)));

        time.recordPeerTime("m2", START.minus(Duration.ofDays(1)));
        clock.advance(Duration.ofSeconds(50));

        assertThat(time.now()).isEqualTo(START.minus(Duration.ofDays(1)).plusSeconds(50));
        assertThat(time.jump()).isPresent();
    }

    @Test
    void downtimeRaisesNoAlarmWhileOtherMastersMayStillReport() {
        recorded(START.minus(Duration.ofMinutes(10)));
        time.begin(store.view(), true);
        assertThat(time.now()).isEqualTo(START.minus(Duration.ofMinutes(10)));
        assertThat(time.settling()).isTrue();
        assertThat(time.jump()).isEmpty();

        clock.advance(Duration.ofSeconds(30));

        assertThat(time.now()).isEqualTo(START.plusSeconds(30));
        assertThat(time.settling()).isFalse();
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void anUnconfirmedClockThatIsBehindRaisesAnAlarmAfterAWhile() {
        recorded(START.plus(Duration.ofDays(2)));
        time.begin(store.view(), true);
        time.now();
        assertThat(time.jump()).isEmpty();

        clock.advance(Duration.ofSeconds(31));
        time.now();

        assertThat(time.jump()).isPresent();
    }

    @Test
    void aMonthOfDowntimeIsAcceptedIfAnotherMasterAgrees() {
        recorded(START.minus(Duration.ofDays(30)));
        time.begin(store.view(), true);
        time.now();
        time.recordPeerTime("m2", clock.instant().plusSeconds(1));

        assertThat(time.now()).isEqualTo(START);
    }

    @Test
    void aConfirmedClockIsFollowedThoughTheOthersDiffer() {
        time.begin(store.view(), true);
        time.recordPeerTime("m2", clock.instant());
        time.now();
        clock.step(Duration.ofMinutes(5));
        time.set();
        time.recordPeerTime("m2", clock.instant().minus(Duration.ofMinutes(5)));

        assertThat(time.now()).isEqualTo(START.plus(Duration.ofMinutes(5)));
    }

    private void restartAfter(Duration down) {
        recorded(START.minus(down).minus(Duration.ofDays(20))); // it was idle for long
        time.resume(new ClusterTime.Mark(START.minus(down), 0));
        time.begin(store.view(), false);
    }

    @Test
    void aSingleMasterAcceptsAShortDowntime() {
        restartAfter(Duration.ofMinutes(50));
        assertThat(time.now()).isEqualTo(START);
    }

    @Test
    void aSingleMasterIgnoresAClockAYearAheadEvenAfterAnotherRestart() {
        Instant right = START.minus(Duration.ofDays(365));
        restartAfter(Duration.ofDays(365));
        assertThat(time.now()).isEqualTo(right);
        clock.advance(Duration.ofSeconds(30));
        ClusterTime.Mark mark = time.mark().orElseThrow();
        assertThat(mark.time()).isEqualTo(right.plusSeconds(30));
        assertThat(time.jump()).map(ClockJump::why).contains("is ahead of the last recorded time by 365 d");

        clock.step(Duration.ofDays(-365));
        ClusterTime next = new ClusterTime(clock);
        next.resume(mark);
        next.begin(store.view(), false);
        assertThat(next.now()).isEqualTo(clock.instant());
        assertThat(next.jump()).isEmpty();
    }

    @Test
    void aSingleMasterAcceptsAMonthOfDowntimeOnceAWorkerAgrees() {
        restartAfter(Duration.ofDays(30));
        time.recordWorkerTime("w1", Instant.EPOCH);
        assertThat(time.now()).isEqualTo(START.minus(Duration.ofDays(30)));
        time.recordWorkerTime("w2", clock.instant());
        assertThat(time.now()).isEqualTo(START);
    }

    @Test
    void aSingleMasterAcceptsAMonthOfDowntimeIfItsClockIsSynchronized() {
        ClusterTime kept = new ClusterTime(new Clock() {
            @Override
            public long nanos() {
                return clock.nanos();
            }

            @Override
            public Instant instant() {
                return clock.instant();
            }

            @Override
            public boolean isSynchronized() {
                return true;
            }
        });
        recorded(START.minus(Duration.ofDays(30)));
        kept.resume(new ClusterTime.Mark(START.minus(Duration.ofDays(30)), 0));
        kept.begin(store.view(), false);
        assertThat(kept.now()).isEqualTo(START);
    }

    @Test
    void mastersThatAgreeOnAnEarlierYearRaiseAnAlarmUntilTheTimeIsSet() {
        recorded(START.plus(Duration.ofDays(365)));
        time.begin(store.view(), true);
        time.recordPeerTime("m2", clock.instant());
        assertThat(time.now()).isEqualTo(START.plus(Duration.ofDays(365)));
        assertThat(time.jump()).isPresent();
        time.set();
        assertThat(time.now()).isEqualTo(START);
        assertThat(time.jump()).isEmpty();
    }

    @Test
    void aMasterThatMissedATimeResetDoesNotRestoreTheWrongTime() {
        recorded(START);
        store.put("t/set", "{\"millis\":" + START.toEpochMilli() + "}");
        time.resume(new ClusterTime.Mark(START.plus(Duration.ofDays(365)), 0));
        time.begin(store.view(), true);
        assertThat(time.now()).isEqualTo(START);
    }

    @Test
    void onlyAStandbyFollowsTheActiveMastersTime() {
        Instant active = START.minus(Duration.ofMinutes(30));
        time.follow(active, store.view());
        clock.advance(Duration.ofSeconds(5));
        assertThat(time.now()).isEqualTo(active.plusSeconds(5));
        time.begin(store.view(), false);
        time.follow(Instant.EPOCH, store.view());
        assertThat(time.now()).isEqualTo(clock.instant());
    }
}
