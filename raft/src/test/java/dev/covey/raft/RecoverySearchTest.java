package dev.covey.raft;

import static dev.covey.runtime.store.Words.done;
import static dev.covey.runtime.store.Words.put;
import static dev.covey.runtime.store.Words.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.kv.Commit;
import dev.covey.kv.Event;
import dev.covey.raft.recovery.Beyond;
import dev.covey.raft.recovery.Search;
import dev.covey.raft.recovery.Survivor;
import dev.covey.runtime.quorum.LogEnd;
import dev.covey.runtime.store.MachineView;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a survivor has, and what others have beyond it. */
@Tag("long")
class RecoverySearchTest {

    @TempDir Path directory;
    private Lab lab = new Lab(Path.of("nowhere"));

    @AfterEach
    void end() {
        lab.close();
    }

    /** A follower that ends before the last writes, and the leader that has them. */
    private int[] twoWithDifferentEnds(int extra) {
        done(lab.leader(), put("common", "1"));
        int behind = lab.numberOf(lab.others().getFirst());
        Lab.until(() -> text(lab.store(behind).view(), "common").equals("1"));
        lab.stop(behind);
        for (int i = 0; i < extra; i++) {
            done(lab.leader(), put("extra" + i, "2"));
        }
        int ahead = lab.numberOf(lab.leader());
        LogEnd end = lab.store(ahead).quorum().end();
        lab.close();
        assertThat(Search.of(lab.directory(ahead)).end()).isGreaterThanOrEqualTo(end);
        return new int[] {behind, ahead};
    }

    private static List<String> keys(Beyond beyond) {
        return beyond.commits().stream()
                .map(Commit::events)
                .flatMap(List::stream)
                .map(Event::key)
                .map(key -> key.utf8())
                .toList();
    }

    @Test
    void onlyWhatTheOtherHasMoreIsTold() {
        lab = new Lab(directory).found(3);
        int[] two = twoWithDifferentEnds(3);
        Survivor survivor = Search.of(lab.directory(two[0]));
        Survivor other = Search.of(lab.directory(two[1]));
        assertThat(survivor.end()).isLessThan(other.end());
        assertThat(survivor.isWhole()).isTrue();

        Beyond beyond = Search.beyond(lab.directory(two[1]), survivor.outline());
        assertThat(keys(beyond)).containsExactly("extra0", "extra1", "extra2");
        assertThat(beyond.apart()).isFalse();
        assertThat(beyond.more()).isZero();
        assertThat(keys(Search.beyond(lab.directory(two[0]), other.outline()))).isEmpty();
        assertThat(keys(Search.beyond(lab.directory(two[1]), other.outline()))).isEmpty();
    }

    @Test
    void whatWentIntoASnapshotIsSaidToBeApart() {
        lab = new Lab(directory).snapshotsEvery(20).found(3);
        int[] two = twoWithDifferentEnds(100);
        Survivor survivor = Search.of(lab.directory(two[0]));
        Survivor ahead = Search.of(lab.directory(two[1]));
        assertThat(ahead.snapshot()).isPresent();
        Beyond beyond = Search.beyond(lab.directory(two[1]), survivor.outline());
        assertThat(beyond.apart()).isTrue();
        assertThat(keys(beyond)).doesNotContain("extra0", "common");
        long settled = new MachineView(survivor.settled()).revision();
        assertThat(settled).isPositive().isLessThanOrEqualTo(survivor.state().system().revision());
    }
}
