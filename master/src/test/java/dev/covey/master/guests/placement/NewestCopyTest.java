package dev.covey.master.guests.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.placement.ObservedCopies.CopyRole;
import dev.covey.master.guests.placement.ObservedCopies.ObservedCopy;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The backup has the volume on worker "a" after one move, with its replica on "b". Worker "c" has nothing to do with
 * it.
 */
final class NewestCopyTest {

    private final EngineFixture engine = new EngineFixture();

    /**
     * A report is "-" for a lost worker, "?" for one that has not reported yet, "none", or "ROLE MOVES [SUCCESSOR]".
     * The role EMPTY is a replica without data.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PRIMARY 1 b    | REPLICA 1   | -           |   | a after 1 moves, keeps []
            PRIMARY 1      | -           | -           |   | a after 1 moves, keeps []
            PRIMARY 1 b    | ?           | none        |   | waits
            PRIMARY 1 b    | -           | none        |   | worker 'b' may have a newer copy
            PRIMARY 1 x    | none        | none        |   | worker 'x' may have a newer copy
            PRIMARY 1 b    | PRIMARY 2   | none        |   | b after 2 moves, keeps [a]
            SUPERSEDED 1   | PRIMARY 2   | -           |   | b after 2 moves, keeps [a]
            none           | PRIMARY 2   | none        |   | b after 2 moves, keeps []
            SUPERSEDED 1   | -           | none        |   | worker 'b' may have a newer copy
            SUPERSEDED 1   | none        | none        |   | no worker has its newest copy
            PRIMARY 0      | none        | none        |   | no worker has its newest copy
            PRIMARY 1 b    | none        | ?           |   | waits
            PRIMARY 1 b    | REPLICA 3   | ?           |   | waits
            none           | REPLICA 2   | PRIMARY 2 b |   | covey volume recover db --from c
            PRIMARY 1 b    | REPLICA 1   | PRIMARY 999 |   | covey volume recover db --from c
            none           | REPLICA 2   | PRIMARY 2 b | c | c after 2 moves, keeps []
            PRIMARY 1 b    | REPLICA 1   | PRIMARY 999 | a | a after 1999 moves, keeps [c]
            -              | REPLICA 1   | none        | b | b after 1001 moves, keeps [a]
            PRIMARY 1 b    | -           | none        | a | a after 1001 moves, keeps []
            PRIMARY 1 b    | EMPTY 3     | ?           |   | waits
            """)
    void aRestoredClusterUsesTheNewestCopyOrSaysWhatItWaitsFor(
            String a, String b, String c, @Nullable String chosen, String expected) {
        report("a", a);
        report("b", b);
        report("c", c);
        engine.seed.create(
                "db",
                VolumeSpec.of(1 << 30, "", new VolumeSpec.Origin("a", "", ""))
                        .withReplication(Optional.of(new VolumeSpec.Replication("b", 1))));
        if (chosen != null) {
            engine.seed.commit(new TransactionBuilder(engine.store.view())
                    .put(VolumeDecision.PREFIX + "db", Json.bytes(new VolumeDecision(chosen, 1))));
        }
        Resources resources = new Resources(engine.store.view());
        PlacedVolume volume =
                PlacedVolume.find(resources, "db").at(new VolumeStatus.Location("a", "on-a", true, false, "", 0, 1, 0));

        String verdict = switch (new NewestCopy(resources, volume).verdict()) {
            case NewestCopy.UseCopy use ->
                "%s after %d moves, keeps %s"
                        .formatted(
                                use.location().node(),
                                use.location().moves(),
                                use.kept().stream().map(VolumeSpec.Origin::node).toList());
            case NewestCopy.AwaitCopy obstacle -> obstacle.blocked() ? obstacle.why() : "waits";
        };

        assertThat(verdict).contains(expected);
    }

    /** The restoring machine has become the node in the fourth column, and the last one names who did not answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            none        | -         | -           | a | bc | true
            ?           | none      | none        | a | '' | true
            none        | ?         | -           | a | c  | false
            none        | -         | -           | a | c  | false
            none        | REPLICA 1 | -           | a | c  | false
            none        | -         | PRIMARY 2 b | a | b  | false
            -           | -         | none        | c | ab | true
            -           | -         | none        | c | b  | false
            PRIMARY 1 b | -         | none        | c | ab | false
            ?           | -         | none        | c | ab | false
            """)
    void onlyAVolumeOfWhichNoWorkerCanHaveACopyComesFromTheBackup(
            String a, String b, String c, String replaced, String silent, boolean expected) {
        report("a", a);
        report("b", b);
        report("c", c);
        engine.seed.create("db", VolumeSpec.of(1 << 30, "", new VolumeSpec.Origin("a", "", "")));
        List<String> others =
                Stream.of("a", "b", "c").filter(node -> !node.equals(replaced)).toList();
        var lost = new LostServers(
                1,
                replaced,
                List.of(),
                others,
                others.stream().filter(silent::contains).toList(),
                List.of(),
                Instant.EPOCH,
                false);
        engine.seed.commit(new TransactionBuilder(engine.store.view()).put(LostServers.ROW, Json.bytes(lost)));
        Resources resources = new Resources(engine.store.view());
        PlacedVolume volume =
                PlacedVolume.find(resources, "db").at(new VolumeStatus.Location("a", "on-a", true, false, "", 0, 1, 0));

        assertThat(new NewestCopy(resources, volume).isLost()).isEqualTo(expected);
    }

    private void report(String node, String report) {
        NodeStatus.State state = report.equals("-") ? NodeStatus.State.LOST : NodeStatus.State.READY;
        engine.seed
                .node(node, NodeRole.WORKER)
                .status(CoreKinds.NODE, node, new NodeStatus(state, Instant.EPOCH, "", "1", List.of()));
        List<String> words = List.of(report.split(" "));
        if (report.length() > 1) {
            List<ObservedCopy> copies = report.equals("none")
                    ? List.of()
                    : List.of(new ObservedCopy(
                            node,
                            "on-" + node,
                            "db",
                            CopyRole.valueOf(words.getFirst().replace("EMPTY", "REPLICA")),
                            Integer.parseInt(words.get(1)),
                            0,
                            words.subList(2, words.size()),
                            1 << 30,
                            Optional.of(Instant.EPOCH).filter(_ -> !report.startsWith("EMPTY"))));
            engine.seed.commit(new TransactionBuilder(engine.store.view())
                    .put(ObservedCopies.PREFIX + node, Json.bytes(new ObservedCopies(1, copies))));
        }
    }
}
