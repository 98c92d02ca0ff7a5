package dev.covey.master.platform.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LoginThrottleTest {

    private static final ClientNetwork HOME = new ClientNetwork("192.0.2.1");

    private final FakeClock clock = new FakeClock();
    private final LoginThrottle throttle = new LoginThrottle(clock);

    @Test
    void theWaitDoublesForOneAccountFromOneNetwork() {
        for (int i = 0; i < 7; i++) {
            throttle.failed("anna", HOME);
        }
        throttle.check("ben", HOME);
        clock.advance(Duration.ofSeconds(3));
        assertThatThrownBy(() -> throttle.check("anna", HOME)).isInstanceOf(ProblemException.class);
        clock.advance(Duration.ofSeconds(1));
        throttle.check("anna", HOME);
    }

    @Test
    void guessesFromManyNetworksLockOutNoOtherClient() {
        for (int i = 0; i < 2000; i++) {
            throttle.failed("anna", new ClientNetwork("203.0.113." + i % 200));
        }
        throttle.check("anna", HOME);
        assertThat(throttle.rank("anna", HOME)).isZero();
        assertThat(throttle.rank("ben", new ClientNetwork("203.0.113.1"))).isEqualTo(10);
    }

    @Test
    void aLoginFromAKnownNetworkGetsPriority() {
        throttle.succeeded("anna", HOME);
        throttle.failed("ben", HOME);
        assertThat(throttle.rank("anna", HOME)).isEqualTo(PasswordHashingPool.FIRST);
    }
}
