package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which classes of this checkout ./dev test runs, and in which order. */
final class TestSelectionTest {

    /** StorageGuestTest starts these classes. */
    private static final String RUN_IN_A_GUEST = "dev.covey.agent.guests.volumes.(LvmThin|Zfs|Nfs)Conformance";

    @Test
    void everyConcreteClassWithTestsIsInAJob() {
        List<String> withTests = lines("""
                        grep -rlE '^ *@(Parameterized|Repeated)?Test(Factory)?\\b|extends [A-Za-z]*Conform' \\
                            [a-z]*/src/test/java | xargs grep -L '^[a-z ]*abstract class' |
                            sed 's:.*/java/::; s/.java$//' | tr / .
                        """);

        assertThat(lines("test_classes none | as_jobs | cut -d' ' -f3- | tr ' ' '\\n' | sort -u"))
                .hasSizeGreaterThan(100)
                .containsExactlyInAnyOrderElementsOf(withTests.stream()
                        .filter(name -> !name.matches(RUN_IN_A_GUEST))
                        .toList());
    }

    @Test
    void aClassIsLeftOutOnlyIfAllOfItIsLong() {
        assertThat(lines("test_classes long | only DockerTest RandomStoryTest"))
                .containsExactly("scenarios/simulation simulation" + " dev.covey.simulation.random.RandomStoryTest");
    }

    @Test
    void aClassWithSomeIntegrationTestsIsInBothTiers() {
        assertThat(lines("test_classes long | only DirectoryTargetTest ChainTest | cut -d' ' -f1"))
                .containsExactly("integration/agent", "unit/master", "integration/master");
    }

    @Test
    void theNightlyWorkflowRunsEveryShardAndTheShardsHaveEveryLongTest() {
        List<String> nightly = lines("sed -n 's/.*--shard=//p' .github/workflows/long.yml");

        assertThat(nightly).isEqualTo(lines("grep -o '^[0-9]*' tools/test/shards.txt | uniq"));
        List<String> slow = lines("grep -rlE '^ *@Tag..(long|heat)' [a-z]*/src/test | xargs basename -s .java");
        String each = "for n in %s; do %%s shard $n; done | grep -v ^-".formatted(String.join(" ", nightly));
        assertThat(lines(each.formatted(""))).containsAll(slow);
        // With the programs of another suite, a shard also repeats quick tests.
        assertThat(lines(each.formatted("[[ $(shard $n) == *--suite* ]] ||"))).isSubsetOf(slow);
    }

    @Test
    void theGuideListsEveryClassWithALongTest() throws IOException {
        List<String> tagged = lines("grep -rl '^ *@Tag(\"long' [a-z]*/src/test | xargs basename -s .java");

        assertThat(Files.readString(BashRunner.ROOT.resolve("docs/testing.md"))).contains(tagged);
    }

    @Test
    void newJobsStartFirstAndThenTheSlowest(@TempDir Path directory) throws IOException {
        Path earlier = Files.writeString(directory.resolve("results"), "fast 9\nslow 80\n");

        assertThat(lines("printf '%s\\n' fast new slow | slowest_first " + earlier))
                .containsExactly("new", "slow", "fast");
    }

    @Test
    void withoutEarlierResultsTheJobWithTheMostClassesStartsFirst() {
        assertThat(lines("printf '%s\\n' 'acceptance/A e2e A' 'unit/master master B C' | slowest_first /dev/null"))
                .containsExactly("unit/master master B C", "acceptance/A e2e A");
    }

    @Test
    void aChangedClassSelectsTheTestsThatReachIt() {
        assertThat(lines("$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1"
                        + " tools/test/Affected.java ."
                        + " cli/src/main/java/dev/covey/cli/output/TextTable.java"))
                .contains("dev.covey.cli.output.TextTableTest", "dev.covey.cli.AnswersTest")
                // Of the master's tests, only these run the command line.
                .filteredOn(test -> test.startsWith("dev.covey.master."))
                .containsExactlyInAnyOrder(
                        "dev.covey.master.wiring.ApplyCommandTest",
                        "dev.covey.master.wiring.ApplyManyTest",
                        "dev.covey.master.wiring.BrandingCommandTest",
                        "dev.covey.master.wiring.ClaimPairsTest",
                        "dev.covey.master.wiring.ClaimsTest",
                        "dev.covey.master.wiring.ComposeFileTest",
                        "dev.covey.master.wiring.ComposeReferenceTest",
                        "dev.covey.master.wiring.DataLossTest",
                        "dev.covey.master.wiring.DestinationFieldsTest",
                        "dev.covey.master.wiring.DerivedCommandsTest",
                        "dev.covey.master.wiring.ImportedImageTest",
                        "dev.covey.master.wiring.SecretCommandsTest",
                        "dev.covey.master.wiring.ServicesAndJobsTest",
                        "dev.covey.master.wiring.TrashCommandsTest",
                        "dev.covey.master.wiring.VolumeSettingsTest",
                        "dev.covey.master.wiring.WorkerTrustTest",
                        "dev.covey.master.wiring.WorkloadPlansTest");
    }

    @Test
    void filesThatNoClassRefersToSelectTestsByTheirPath() {
        assertThat(lines("affected_by_path console/src/main.tsx"))
                .containsExactly("rules static BreakingChangesTest TestSelectionTest", "console browser");
        assertThat(lines("test_classes long | only $(affected_by_path README.md dev runtime/pom.xml)"))
                .map(line -> line.substring(line.lastIndexOf('.') + 1))
                .contains("DocumentedCommandsTest", "ClusterOnHostsTest", "LauncherTest");
    }

    private static List<String> lines(String script) {
        Map<String, String> java = Map.of("JAVA_HOME", System.getProperty("java.home"));
        BashRunner.Result result = BashRunner.withTools(BashRunner.ROOT, java, "cd \"$root\"\n" + script);
        assertThat(result.err()).isEmpty();
        return result.out().lines().toList();
    }
}
