package dev.covey.simulation.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.simulation.store.InjectedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dcovey.seed=N} tells one story again; its seed is in the failure, with the end of its log. */
final class RandomStoryTest {

    private static final long FEW = 8;
    private static final long TO_FIND_A_FLAW = 30;
    private static final long MANY = 3000;
    private static final int TAIL = 60;

    @Test
    void invariantsHoldInRandomStories() {
        Optional.ofNullable(Long.getLong("covey.seed"))
                .map(LongStream::of)
                .orElseGet(() -> LongStream.rangeClosed(1, FEW))
                .forEach(RandomStoryTest::holds);
    }

    @Test
    void aNewMasterCountsTheTrafficOfUsersThatItHasNotReadYet() {
        holds(289);
    }

    @Test
    void aDelayedCopyOfARequestDoesNotUndoALaterWrite() {
        holds(1497);
    }

    @Test
    void aRestartedAgentRemovesAnInstanceThatMovedAwayJustBefore() {
        holds(1853);
    }

    @Test
    void aVolumeReturnsToAWorkerWhoseOldCopyWasBroughtUpToDate() {
        holds(1199);
    }

    @Test
    void theTimeInWhichAnInstanceDidNotRunIsNoLoss() {
        holds(1880);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> invariantsHoldInThousandsOfRandomStories() {
        return LongStream.rangeClosed(Long.getLong("covey.firstSeed", FEW + 1), Long.getLong("covey.lastSeed", MANY))
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> holds(seed)));
    }

    @Test
    void theSameSeedProducesTheSameStory() {
        assertThat(RandomStory.play(6, InjectedBug.NONE)).isEqualTo(RandomStory.play(6, InjectedBug.NONE));
    }

    /** Each JVM has its own order of {@code Map.of} and {@code Set.of}; no decision may depend on it. */
    @Test
    void anotherJvmProducesTheSameStory(@TempDir Path directory) throws Exception {
        Path storyFile = directory.resolve("story");
        Path log = directory.resolve("log");
        Process other = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName(),
                        storyFile.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(other.waitFor(Duration.ofMinutes(5))).isTrue();
            assertThat(storyFile).as(Files.readString(log)).hasContent(OtherJvm.story());
        } finally {
            other.destroyForcibly();
        }
    }

    static final class OtherJvm {
        private OtherJvm() {}

        public static void main(String[] arguments) throws IOException {
            Files.writeString(Path.of(arguments[0]), story());
        }

        static String story() {
            return RandomStory.play(6, InjectedBug.NONE).toString().replace(", ", "\n");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void anInjectedBugIsFound(InjectedBug bug) {
        Optional<RandomStory.Course> found = LongStream.rangeClosed(1, TO_FIND_A_FLAW)
                .mapToObj(seed -> RandomStory.play(seed, bug))
                .filter(course -> !course.breaches().isEmpty())
                .findFirst();
        assertThat(found).as("a story that shows %s", bug).isPresent();
    }

    private static void holds(long seed) {
        RandomStory.Course course = RandomStory.play(seed, InjectedBug.NONE);
        List<String> log = course.log();
        assertThat(course.breaches())
                .as(
                        "seed %d; again with -Dcovey.seed=%d; the end of its log:%n%s",
                        seed, seed, String.join("\n", log.subList(Math.max(0, log.size() - TAIL), log.size())))
                .isEmpty();
    }
}
