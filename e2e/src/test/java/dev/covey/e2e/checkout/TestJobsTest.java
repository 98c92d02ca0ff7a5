package dev.covey.e2e.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How ./dev test runs jobs and what it ends with. */
final class TestJobsTest {

    private static final String GREEN = "run_tests unit/a . cp green.xml $results/unit/a\n";

    /** Fails the first time only. */
    private static final String FLAKY = """
            repeatable=$root/repeatable.txt
            run_tests unit/a . sh -c '[ -e tried ] && exec cp green.xml $0
                touch tried; echo why; cp red.xml $0; exit 1' $results/unit/a
            """;

    @TempDir
    Path root;

    @BeforeEach
    void writeReports() throws IOException {
        Files.writeString(root.resolve("repeatable.txt"), "any ^a\\.[BC]$\n");
        Files.writeString(
                root.resolve("green.xml"),
                "<testsuite>\n  <testcase classname=\"a.test.ts\" name=\"x\" time=\"30\"/>\n");
        Files.writeString(root.resolve("red.xml"), """
                <testsuite name="JUnit Jupiter">
                <testcase name="passes" classname="a.B" time="1,200.5">
                <system-out><![CDATA[
                <failure message="only quoted"/>
                ]]></system-out>
                </testcase>
                <testcase name="breaks" classname="a.B" time="1">
                <failure message="1 &lt; 2" type="x"><![CDATA[x: no
                <testcase name="quoted" classname="a.B"/>
                ]]></failure>
                </testcase>
                <testcase name="throws" classname="a.C" time="2">
                <error message="no" type="x"/>
                </testcase>
                <testcase name="skips" classname="a.C" time="0">
                <skipped><![CDATA[org.opentest4j.TestAbortedException: needs root
                ]]></skipped>
                </testcase>
                </testsuite>
                """);
    }

    @Test
    void theSummaryNamesSlowClassesLayersAndEachTestThatDidNotPass() {
        BashRunner.Result result = run("""
                        mkdir -p $results/{unit/a,unit/b,console/c} && cd $results
                        cp $root/red.xml unit/a && cp $root/green.xml console/c
                        echo 1 5 >unit/a/result; echo 0 6 >unit/b/result; echo 0 7 >console/c/result
                        summary 61
                        """);

        assertThat(result.out()).isEqualTo("""
                        Slowest classes, in seconds:
                           1201  a.B
                             30  a.test.ts
                              2  a.C
                        Seconds of each layer, summed over jobs that ran side by side:
                             11  unit
                              7  console
                        The run took 1 min 1 s.
                        skipped: a.C.skips: needs root
                        failed: a.B.breaks: 1 < 2
                        failed: a.C.throws: no
                        2 passed, 2 failed, 1 skipped
                        """);
        assertThat(result.exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run_tests unit/b . false",
                "run_tests unit/b . true",
                "run_job unit/b . no-such-program",
                "job_limit_seconds=0.1 run_tests unit/b . sleep 600",
                "plan_jobs unit/b"
            })
    void aJobThatCrashesHangsOrReportsNothingTurnsTheRunRed(String job) {
        BashRunner.Result result = run(GREEN + job + "; summary 1");

        assertThat(result.out()).contains("failed: unit/b").endsWith("1 passed, 1 failed, 0 skipped\n");
        assertThat(result.exit()).isEqualTo(1);
    }

    @Test
    void aJobThatCannotRunHereIsReportedAsSkipped() {
        assertThat(run(GREEN + "skip_job a/b 'needs c'; summary 1").out())
                .endsWith("skipped: a/b.all: needs c\n1 passed, 0 failed, 1 skipped\n");
    }

    @Test
    void aJobLeavesNoChildBehind() {
        // cat ends only when the last process that holds the pipe has ended.
        assertThat(run("run_job a/b . sh -c 'sleep 600 &' 3>&1 | cat").out()).startsWith("ok");
    }

    @Test
    void aRunWithoutTestsFails() {
        assertThat(run("summary 1").exit()).isEqualTo(1);
    }

    @Test
    void aSkippedTestFailsALayerThatMustSkipNone() {
        assertThat(run(GREEN + "skip_job a/b 'needs c'; forbid_skips unit; summary 1")
                        .exit())
                .isZero();
        assertThat(run("forbid_skips a; summary 1 hint").out()).endsWith("hint\n1 passed, 1 failed, 1 skipped\n");
    }

    @Test
    void aFailedJobPrintsTheEndOfEachNodesLog() {
        assertThat(run("run_job a/b . sh -c 'mkdir $0; seq 99 >$0/m1; echo why >$0/m2; false' $results/a/b/nodes")
                        .out())
                .containsSubsequence("m1", "\n99\n", "m2", "why", "FAIL");
    }

    @Test
    void theProgressNamesOnlyTheJobsThatStillRun() {
        assertThat(run(GREEN + "plan_jobs a/b a/c; touch $results/a/b/log; show_progress 0.01 | head -n 1")
                        .out())
                .endsWith("running: a/b\n");
    }

    @Test
    void aFlakyTestFailsOnADevelopersMachine() {
        assertThat(run(FLAKY + "summary 1").exit()).isEqualTo(1);
    }

    @Test
    void continuousIntegrationRetriesAFlakyTestAndNamesIt() {
        BashRunner.Result result = run("CI=true\n" + FLAKY + "summary 1");

        assertThat(result.out()).contains("flaky: a.B.breaks: 1 < 2", "repeated: see build/test/unit/a/first-failure");
        assertThat(root.resolve("build/test/unit/a/first-failure/log")).hasContent("why");
        assertThat(root.resolve("build/test/unit/a/first-failure/red.xml")).exists();
        assertThat(result.exit()).isZero();
    }

    @Test
    void oneFailureThatMayNotBeRepeatedFailsTheJob() throws IOException {
        Files.writeString(root.resolve("repeatable.txt"), "any ^a\\.B$\n");

        assertThat(run("CI=true\n" + FLAKY + "summary 1").exit()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "a.LinearizabilityTest, assertion, final",
        "a.LinearizabilityTest, timeout, final",
        "a.ChaosTest, timeout, final",
        "a.SingletonTest, timeout, final",
        "a.GuestFailoverTest, timeout, final",
        "a.RandomStoryTest, assertion, final",
        "a.MembershipFaultsTest, timeout, final",
        "a.NewlyWrittenTest, timeout, final",
        "a.ElasticTest, assertion, final",
        "a.ElasticTest, timeout assertion, final",
        "a.ElasticTest, timeout, repeat",
        "src/page.test.tsx, assertion, repeat"
    })
    void aTestIsNeverRepeatedAfterABrokenPromise(String name, String causes, String verdict) throws IOException {
        String trace = causes.replace(" ", "\n")
                .replace("timeout", "Caused by: org.awaitility.core.ConditionTimeoutException: late")
                .replace("assertion", "Caused by: org.opentest4j.AssertionFailedError: wrong");
        Files.writeString(Files.createDirectory(root.resolve("job")).resolve("report.xml"), """
                <testcase name="x" classname="%s">
                <failure type="java.lang.AssertionError"><![CDATA[java.lang.AssertionError: with the nodes' logs
                %s
                ]]></failure>
                <system-out><![CDATA[
                Caused by: org.awaitility.core.ConditionTimeoutException: only quoted
                ]]></system-out>
                """.formatted(name, trace));

        assertThat(run("read_reports $root/job").out()).endsWith(verdict + "\t" + name + "\n");
    }

    @ParameterizedTest
    @CsvSource({"--select-class=a.C --select-class=a.test.ts, --select-class=a.C", "'', a.C"})
    void theRetryRepeatsOnlyTheClassesThatFailedAndCountsTheOthers(String selected, String repeated)
            throws IOException {
        Files.writeString(root.resolve("one.xml"), "<testcase classname=\"a.C\" name=\"y\">\n<failure/>\n");
        BashRunner.Result result = run("""
                CI=true repeatable=$root/repeatable.txt
                run_tests unit/a . sh -c '[ ! -e tried ] && { touch tried; cp green.xml one.xml $0; exit 1; }
                    echo "$@" >tried; grep -v failure one.xml >$0/one.xml' $results/unit/a %s
                summary 1
                """.formatted(selected));

        assertThat(root.resolve("tried")).hasContent(repeated);
        assertThat(result.out()).contains("flaky: a.C.y\n").endsWith("2 passed, 0 failed, 0 skipped\n");
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 0", "50, 2, 1", "50, 1, 0"})
    void aFurtherJobStartsOnlyWhileProcessorsAreIdle(int idle, int most, int stillRunning) {
        BashRunner.Result result = run("""
                idle_percent() { echo %d; }
                sleep 1 &
                await_slot 1 %d
                jobs -rp | wc -l
                """.formatted(idle, most));

        assertThat(result.out()).isEqualTo(stillRunning + "\n");
    }

    @Test
    void stoppingARunStopsItsJobs() throws IOException {
        BashRunner.Result result = run("""
                        mkfifo $root/started
                        in_background run_job a/b . sh -c 'echo $$ >started; exec sleep 600'
                        cat $root/started >$root/pid
                        stop_jobs
                        """);

        assertThat(result.exit()).isEqualTo(130);
        long pid = Long.parseLong(Files.readString(root.resolve("pid")).strip());
        assertThat(ProcessHandle.of(pid)).isEmpty();
    }

    @Test
    void aClosedTerminalStopsTheJobs() throws IOException {
        run("""
                mkfifo $root/started
                in_background run_job a/b . sh -c 'echo $$ >started; exec sleep 600'
                cat $root/started >$root/pid
                kill -HUP $!
                wait
                """);

        long pid = Long.parseLong(Files.readString(root.resolve("pid")).strip());
        assertThat(ProcessHandle.of(pid)).isEmpty();
    }

    private BashRunner.Result run(String script) {
        return BashRunner.withTools(root, Map.of("CI", ""), script);
    }

    @Test
    void theScriptsThatDevSourcesDoNotReplaceEachOthersFunctions() {
        String names = "grep -rhoE --include='*.sh' '^[a-z_0-9]+[(][)]' \"$0\"/tools";
        assertThat(BashRunner.run(Map.of(), "bash", "-c", names, BashRunner.ROOT.toString())
                        .out()
                        .lines())
                .contains("dev_test()")
                .doesNotHaveDuplicates();
    }
}
