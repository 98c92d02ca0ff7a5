package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserAllowance;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.UserStatus.State;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserLimitControllerTest {
    private final EngineFixture bench = new EngineFixture(new UserLimitController());

    private State state() {
        return UserStatus.stateOf(bench.resources().require(VpnKinds.USER, "u"));
    }

    private UserStatus status() {
        return bench.resources().require(VpnKinds.USER, "u").status().orElseThrow();
    }

    private void user(long limit, Optional<Instant> expiresAt) {
        bench.seed.create("u", ResourceSeeder.userSpec(1, limit, expiresAt));
        bench.settle();
    }

    private void change(boolean enabled, long limit, long offset, Optional<Instant> expiresAt) {
        bench.seed.change(
                VpnKinds.USER,
                "u",
                s -> new UserSpec(
                        s.number(),
                        new UserSettings(
                                enabled,
                                limit,
                                expiresAt,
                                s.settings().routes(),
                                s.settings().note()),
                        offset,
                        s.credential(),
                        s.subscription(),
                        s.subscriptionHash()));
        bench.settle();
    }

    private void counted(long bytes) {
        UsageCounter counter = new UsageCounter(0, bytes, bytes);
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put(UsageCounter.row(1), Json.bytes(counter)));
        bench.settle();
    }

    @Test
    void aNewUserIsActiveWithoutASecondWrite() {
        user(0, Optional.empty());

        assertThat(state()).isEqualTo(State.ACTIVE);
        assertThat(bench.store.view().list("s/user/")).isEmpty();
    }

    @Test
    void aUserIsLimitedAtTheLimitAndActiveAfterATopUpOrReset() {
        user(1000, Optional.empty());
        counted(999);
        assertThat(state()).isEqualTo(State.ACTIVE);

        counted(1000);
        assertThat(state()).isEqualTo(State.LIMITED);

        change(true, 2000, 0, Optional.empty());
        assertThat(state()).isEqualTo(State.ACTIVE);

        counted(2500);
        change(true, 2000, 2500, Optional.empty());
        assertThat(state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void aTopUpLastsUntilTheScheduledReset() {
        user(1000, Optional.empty());
        bench.seed.change(
                VpnKinds.USER,
                "u",
                user -> user.withSettings(user.settings().withReset(Optional.of("daily")))
                        .withAllowance(Optional.of(UserAllowance.NONE.withTopUpBytes(500))));
        counted(1499);
        assertThat(state()).isEqualTo(State.ACTIVE);
        counted(1500);
        assertThat(state()).isEqualTo(State.LIMITED);

        bench.clock.advance(Duration.ofDays(1));
        bench.settle();
        assertThat(state()).isEqualTo(State.ACTIVE);
        counted(2500);
        assertThat(state()).isEqualTo(State.LIMITED);
    }

    @Test
    void aUserExpiresOnTimeByClusterTime() {
        Instant at = bench.clock.instant().plusSeconds(3600);
        user(0, Optional.of(at));
        bench.pass(Duration.ofSeconds(3598));
        assertThat(state()).isEqualTo(State.ACTIVE);

        bench.pass(Duration.ofSeconds(3));

        assertThat(state()).isEqualTo(State.EXPIRED);
        assertThat(status().since()).isBetween(at, at.plusSeconds(2));

        change(true, 0, 0, Optional.of(at.plusSeconds(60)));
        assertThat(state()).isEqualTo(State.ACTIVE);
    }

    @Test
    void aClockThatStepsADayExpiresNoUser() {
        user(0, Optional.of(bench.clock.instant().plusSeconds(7200)));
        bench.clock.step(Duration.ofDays(1));
        bench.pass(Duration.ofMinutes(10));

        assertThat(state()).isEqualTo(State.ACTIVE);
        assertThat(bench.time.jump()).isPresent();

        bench.time.set();
        bench.pass(Duration.ofSeconds(2));

        assertThat(state()).isEqualTo(State.EXPIRED);
    }

    @Test
    void disabledTakesPrecedenceOverLimited() {
        user(1000, Optional.empty());
        counted(5000);
        change(false, 1000, 0, Optional.empty());

        assertThat(state()).isEqualTo(State.DISABLED);
    }

    @Test
    void reachingALimitRaisesAnEvent() {
        user(10, Optional.empty());
        counted(10);

        assertThat(bench.resources().list(CoreKinds.EVENT))
                .extracting(e -> e.spec().reason())
                .isEqualTo(List.of("user_limited"));
    }
}
