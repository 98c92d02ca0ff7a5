package dev.covey.agent.platform.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.desired.AssignmentReceiver.Result;
import dev.covey.model.Epoch;
import dev.covey.wire.v1.Assignments;
import dev.covey.wire.v1.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Sessions in which the master sends only VPN users. */
final class AssignmentReceiverTest {
    private static final Item INSTANCE = item("instance/blog");
    private static final Item ANNA = item("user/1");
    private static final Item BORIS = item("user/2");

    private final DesiredState desired = new DesiredState();
    private final AssignmentReceiver receiver = new AssignmentReceiver(desired);

    AssignmentReceiverTest() {
        desired.acceptEpoch(new Epoch(1, 1));
        new AssignmentReceiver(desired).receive(full(INSTANCE, ANNA).build());
        desired.acceptEpoch(new Epoch(2, 1));
    }

    @Test
    void usersChangeAndOtherItemsStay() {
        assertThat(receiver.receive(full(BORIS).setUsersOnly(true).build())).isEqualTo(Result.APPLIED);
        assertThat(desired.fullSet().items()).containsExactly(INSTANCE, BORIS);

        Assignments removal = Assignments.newBuilder()
                .setUsersOnly(true)
                .setAppliesTo(DesiredState.hashOf(List.of(BORIS)).bytes())
                .addRemove(BORIS.getKey())
                .setResultsIn(DesiredState.hashOf(List.of()).bytes())
                .build();
        assertThat(receiver.receive(removal)).isEqualTo(Result.APPLIED);
        assertThat(desired.fullSet().items()).containsExactly(INSTANCE);
        assertThat(desired.hash()).isEqualTo(DesiredState.hashOf(List.of(INSTANCE)));
        assertThat(receiver.receive(removal)).isEqualTo(Result.GAP);
    }

    /** Otherwise a restored cluster would seem to know the instance, and could later have it deleted. */
    @Test
    void theOtherItemsAreNotConfirmed() {
        receiver.receive(full(BORIS).setUsersOnly(true).build());

        assertThat(desired.withPrefix("instance/").incarnation()).isEqualTo(1);
    }

    private static Assignments.Builder full(Item... items) {
        return Assignments.newBuilder()
                .setFull(true)
                .addAllSet(List.of(items))
                .setResultsIn(DesiredState.hashOf(List.of(items)).bytes());
    }

    private static Item item(String key) {
        return Item.newBuilder().setKey(key).build();
    }
}
