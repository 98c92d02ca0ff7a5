package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.cluster.administrators.OwnerTraffic;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reseller's quota counts real traffic, whatever happens to the users' own limits. */
final class ResellerQuotaControllerTest {

    private final EngineFixture bench = new EngineFixture(new UserLimitController(), new ResellerQuotaController());

    @BeforeEach
    void createUsers() {
        UserSpec user = ResourceSeeder.userSpec(1, 0, Optional.empty());
        bench.seed
                .create("rita", reseller(1000))
                .create("hers", user.withSettings(user.settings().withOwner("rita")))
                .user("other", 2);
        bench.settle();
    }

    private static AdminSpec reseller(long bytes) {
        return new AdminSpec(AccessRole.RESELLER, "", false)
                .withQuota(_ -> new ResellerQuota(0, bytes, "daily", List.of()));
    }

    private void use(long bytes) {
        StoreView view = bench.store.view();
        bench.seed.commit(
                new TransactionBuilder(view).addAll(List.of(), List.of(OwnerTraffic.add(view, "rita", bytes))));
        bench.settle();
    }

    private UserStatus.State state(String user) {
        return UserStatus.stateOf(bench.resources().require(VpnKinds.USER, user));
    }

    @Test
    void herUsersStopAtTheQuotaUntilItsNextPeriod() {
        use(800);
        assertThat(state("hers")).isEqualTo(UserStatus.State.ACTIVE);
        use(200);
        assertThat(state("hers")).isEqualTo(UserStatus.State.LIMITED);
        assertThat(state("other")).isEqualTo(UserStatus.State.ACTIVE);
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .extracting(event -> event.spec().reason())
                .containsExactlyInAnyOrder("reseller_quota_high", "reseller_quota_exhausted");

        bench.pass(Duration.ofHours(24));

        assertThat(state("hers")).isEqualTo(UserStatus.State.ACTIVE);
        assertThat(OwnedUsers.of(bench.store.view(), "rita").trafficBytes()).isZero();
    }

    @Test
    void aHigherQuotaLetsThemInAtOnce() {
        use(1000);
        bench.seed.change(CoreKinds.ADMIN, "rita", _ -> reseller(2000));
        bench.settle();

        assertThat(state("hers")).isEqualTo(UserStatus.State.ACTIVE);
    }
}
