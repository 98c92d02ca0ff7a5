package dev.covey.agent.platform.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SessionTimeoutsTest {
    private boolean starved;
    private final SessionTimeouts timeouts = new SessionTimeouts(() -> starved);

    @Test
    void theWelcomeTimeoutGrowsOnlyForTheMasterThatMissedIt() {
        timeouts.missedWelcome("m1");
        assertThat(timeouts.welcome("m1", false, 0)).hasSeconds(5);
        assertThat(timeouts.welcome("m2", false, 0)).hasMillis(2_500);

        timeouts.missedWelcome("m1");
        assertThat(timeouts.welcome("m1", false, 0)).hasSeconds(8);
    }

    @Test
    void aSilentMasterThatOthersStillCallActiveGetsUpTo24Seconds() {
        for (int i = 0; i < 4; i++) {
            timeouts.missedWelcome("m1");
        }
        timeouts.namedActive("m1");
        assertThat(timeouts.welcome("m1", false, 0)).hasSeconds(24);

        timeouts.missedWelcome("m1");
        assertThat(timeouts.welcome("m1", false, 0))
                .as("until it is named again")
                .hasSeconds(8);
    }

    @Test
    void leavingAMasterThatWasOnlySlowLengthensTheWaitForFiveMinutes() {
        timeouts.abandoned("m1", Duration.ofMillis(2_500));
        timeouts.welcomed("m2", Duration.ZERO, 0);
        assertThat(timeouts.silence(false, 0)).as("after a failover").hasMillis(2_500);

        timeouts.abandoned("m2", Duration.ofMillis(2_500));
        timeouts.welcomed("m2", Duration.ZERO, 0);
        assertThat(timeouts.silence(false, 0)).hasSeconds(5);
        assertThat(timeouts.silence(false, Duration.ofMinutes(6).toNanos())).hasMillis(2_500);
    }

    @Test
    void theSettingAndStarvationLengthenTheWaitButNotAtTheCostOfSingletons() {
        timeouts.follow(60_000);
        assertThat(timeouts.silence(false, 0)).hasSeconds(12);

        starved = true;
        assertThat(timeouts.silence(false, 0)).hasSeconds(60);
        assertThat(timeouts.silence(true, 0)).hasSeconds(4);
    }

    @Test
    void aStarvedWorkerDoesNotSpendItsLeasesOnTheMasterThatFellSilent() {
        SessionTimeouts onBusyMachine = new SessionTimeouts(() -> true);
        onBusyMachine.abandoned("m1", Duration.ofSeconds(4));
        onBusyMachine.namedActive("m1");

        assertThat(onBusyMachine.welcome("m1", true, 0)).hasSeconds(4);
        assertThat(onBusyMachine.welcome("m1", false, 0)).hasMillis(12_500);
        assertThat(onBusyMachine.welcome("m2", true, 0)).hasMillis(12_500);
    }
}
