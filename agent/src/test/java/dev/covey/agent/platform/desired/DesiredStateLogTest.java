package dev.covey.agent.platform.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.model.Epoch;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DesiredStateLogTest {

    private static final ClusterTimeEstimate.Mark TIME = new ClusterTimeEstimate.Mark(1_000, 2_000);

    @TempDir
    Path directory;

    @Test
    void savedStateSurvivesARestart() throws IOException {
        DesiredState before = new DesiredState();
        try (DesiredStateLog log = open(before)) {
            before.acceptEpoch(new Epoch(3, 4));
            replace(before, user(1), user(2));
            save(log, before);
            change(before, List.of(user(3)), List.of("user/1"));
            save(log, before);
        }
        DesiredState after = new DesiredState();
        try (DesiredStateLog log = open(after)) {
            assertThat(after.hash()).isEqualTo(before.hash());
            assertThat(Set.copyOf(after.fullSet().items())).isEqualTo(Set.of(user(2), user(3)));
            assertThat(after.epoch()).isEqualTo(new Epoch(3, 4));
            assertThat(log.time()).contains(TIME);
            assertThat(log.damaged()).isFalse();
        }
    }

    @Test
    void aLogTruncatedAtAnyByteLoadsASavedStateAndStaysWritable() throws IOException {
        Set<SetHash> saved = new HashSet<>(Set.of(SetHash.EMPTY));
        DesiredState before = new DesiredState();
        try (DesiredStateLog log = open(before)) {
            replace(before, user(1), user(2));
            save(log, before);
            saved.add(before.hash());
            change(before, List.of(user(3), user(4)), List.of("user/1"));
            save(log, before);
            saved.add(before.hash());
        }
        byte[] original = Files.readAllBytes(file());
        for (int length = 0; length <= original.length; length++) {
            Files.write(file(), Arrays.copyOf(original, length));
            DesiredState cut = new DesiredState();
            try (DesiredStateLog log = open(cut)) {
                assertThat(cut.hash()).as("cut at %d", length).isIn(saved);
                change(cut, List.of(user(9)), List.of());
                save(log, cut);
            }
            DesiredState again = new DesiredState();
            try (DesiredStateLog _ = open(again)) {
                assertThat(again.hash()).as("cut at %d", length).isEqualTo(cut.hash());
            }
        }
    }

    @Test
    void aRemovedItemLeavesTheDiskEvenIfTheAgentRestartsFirst() throws IOException {
        DesiredState before = new DesiredState();
        try (DesiredStateLog log = open(before)) {
            replace(before, user(1), user(2));
            save(log, before);
            assertThat(log.holdsOutdatedItems()).isFalse();
            change(before, List.of(), List.of("user/1"));
            save(log, before);
        }
        try (DesiredStateLog log = open(new DesiredState())) {
            assertThat(log.holdsOutdatedItems()).isTrue();
            log.rewrite(TIME);
            assertThat(log.holdsOutdatedItems()).isFalse();
        }
        assertThat(file())
                .content(StandardCharsets.ISO_8859_1)
                .contains("user/2")
                .doesNotContain("user/1");
    }

    @Test
    void usersWakeOtherReconcilersOnlyWithTheFirstDeltaOfACluster() {
        DesiredState desired = new DesiredState();
        desired.acceptEpoch(new Epoch(3, 4));
        List<String> woken = new ArrayList<>();
        desired.onChange(() -> woken.add("other"));
        desired.onAnyChange(() -> woken.add("vpn"));

        change(desired, List.of(user(1)), List.of());
        change(desired, List.of(user(2)), List.of("user/1"));
        change(desired, List.of(user(3), Item.newBuilder().setKey("instance/a").build()), List.of());

        assertThat(woken).containsExactly("other", "vpn", "vpn", "other", "vpn");
    }

    @Test
    void theFileStaysBoundedAfterManyChanges() throws IOException {
        DesiredState desired = new DesiredState();
        try (DesiredStateLog log = open(desired)) {
            for (int round = 0; round < 30; round++) {
                Item[] users = new Item[2_000];
                for (int i = 0; i < users.length; i++) {
                    users[i] = user(round * 100_000L + i);
                }
                replace(desired, users);
                save(log, desired);
            }
            assertThat(Files.size(file())).isLessThan(2 << 20);
        }
        DesiredState after = new DesiredState();
        try (DesiredStateLog _ = open(after)) {
            assertThat(after.hash()).isEqualTo(desired.hash());
        }
    }

    private Path file() {
        return directory.resolve("desired");
    }

    private DesiredStateLog open(DesiredState desired) throws IOException {
        DesiredStateLog log = new DesiredStateLog(file(), desired);
        var _ = desired.drain();
        return log;
    }

    private static void save(DesiredStateLog log, DesiredState desired) throws IOException {
        log.save(desired.drain().orElseThrow(), TIME);
    }

    private static void replace(DesiredState desired, Item... items) {
        Map<String, Item> all = new HashMap<>();
        for (Item item : items) {
            all.put(item.getKey(), item);
        }
        assertThat(desired.replace(all, DesiredState.hashOf(all.values()))).isTrue();
    }

    private static void change(DesiredState desired, List<Item> set, List<String> remove) {
        Map<String, Item> after = new HashMap<>();
        desired.fullSet().items().forEach(item -> after.put(item.getKey(), item));
        remove.forEach(after::remove);
        set.forEach(item -> after.put(item.getKey(), item));
        SetHash to = DesiredState.hashOf(after.values());
        assertThat(desired.change(set, remove, desired.hash(), to)).isTrue();
    }

    private static Item user(long number) {
        return Item.newBuilder()
                .setKey("user/" + number)
                .setUser(UserItem.newBuilder().setNumber(number).setNodeKey("c" + number))
                .build();
    }
}
