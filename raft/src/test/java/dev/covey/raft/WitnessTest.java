package dev.covey.raft;

import static dev.covey.runtime.store.Words.done;
import static dev.covey.runtime.store.Words.get;
import static dev.covey.runtime.store.Words.put;
import static dev.covey.runtime.store.Words.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two masters and a witness: one of the three may be lost, whichever it is. */
@Tag("long")
class WitnessTest {

    private static final int WITNESS = 3;

    @TempDir Path directory;
    private Lab lab;

    @BeforeEach
    void found() {
        lab = new Lab(directory).witness(WITNESS).snapshotsEvery(50).found(3);
    }

    @AfterEach
    void end() {
        lab.close();
    }

    private int activeMaster() {
        int active = lab.numberOf(lab.leader());
        assertThat(active).isNotEqualTo(WITNESS);
        return active;
    }

    private void write(int from, int to) {
        for (int i = from; i < to; i++) {
            done(lab.leader(), put("k" + i % 10, Integer.toString(i)));
        }
    }

    @Test
    void theOtherMasterGoesOnWhenTheActiveOneIsGone() {
        write(0, 20);
        int first = activeMaster();
        lab.stop(first);
        assertThat(activeMaster()).isEqualTo(WITNESS - first);
        assertThat(text(get(lab.leader().confirmedView()), "k9")).isEqualTo("19");
        write(20, 30);
    }

    /** Its log lacks what was written without it, of which the first part is in snapshots only. */
    @Test
    void aMasterThatWasAwayIsBroughtUpToDateByTheWitnessAlone() {
        int first = activeMaster();
        int second = WITNESS - first;
        write(0, 10);
        for (int round = 1; round <= 3; round++) {
            lab.stop(second);
            write(round * 200, (round + 1) * 200);
            lab.stop(first);
            lab.restart(second);
            assertThat(activeMaster()).isEqualTo(second);
            assertThat(text(get(lab.leader().confirmedView()), "k9"))
                    .isEqualTo(Integer.toString((round + 1) * 200 - 1));
            write(0, 10);
            lab.restart(first);
            Lab.until(
                    () ->
                            lab.leader()
                                    .quorum()
                                    .caughtUp(lab.id(lab.numberOf(lab.others().getFirst()))));
            int back = first;
            first = second;
            second = back;
        }
    }

    @Test
    void aWitnessMayStopAndComeBackWhileMastersWrite() {
        Writer writer = new Writer(lab);
        Thread writing = Thread.startVirtualThread(writer);
        for (int round = 0; round < 3; round++) {
            lab.restart(WITNESS);
            writer.awaitWrites(writer.writes() + 60);
        }
        writer.stop(writing);
        assertThat(writer.unknown()).isZero();
        lab.stop(activeMaster());
        assertThat(text(get(lab.leader().confirmedView()), "w"))
                .isEqualTo(Integer.toString(writer.writes()));
    }

    @Test
    void nobodyHandsTheLeadershipToAWitness() {
        write(0, 1);
        var quorum = lab.leader().quorum();
        Lab.until(() -> quorum.caughtUp(lab.id(WITNESS)));
        assertThatThrownBy(() -> get(quorum.transferLeadership(lab.id(WITNESS))))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        e -> assertThat(e.problem().code()).isEqualTo("witness"));
    }

    /** Three times what a segment of the log holds is written; two segments at most are kept. */
    @Test
    void aWitnessForgetsWhatItHasInASnapshot() {
        String large = "x".repeat(250_000);
        for (int i = 0; i < 120; i++) {
            done(lab.leader(), put("large", large + i));
        }
        // The log before a snapshot goes with the first entry after it is written.
        Lab.until(
                () -> {
                    write(0, 1);
                    return logBytes() < 17_000_000;
                });
    }

    private long logBytes() {
        Path log = lab.directory(WITNESS).resolve(lab.cluster()).resolve("current");
        try (Stream<Path> files = Files.list(log)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
