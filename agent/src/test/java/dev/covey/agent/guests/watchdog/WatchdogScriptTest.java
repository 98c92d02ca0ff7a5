package dev.covey.agent.guests.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script against real processes, whose control groups and clock it is told by files. */
final class WatchdogScriptTest {

    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final String ONE = "a1".repeat(32);
    private static final String OTHER = "b2".repeat(32);

    @TempDir
    Path root;

    private final List<Process> started = new ArrayList<>();

    @BeforeEach
    void prepare() throws IOException {
        for (String each : new String[] {"watchdog", "home", "proc"}) {
            Files.createDirectory(root.resolve(each));
        }
        try (InputStream script = ProcessWatchdog.class.getResourceAsStream("watchdog.sh")) {
            assertThat(script).isNotNull();
            Files.copy(script, root.resolve("watchdog/watchdog.sh"));
        }
        now("100.00");
    }

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private void replace(String file, String text) {
        try {
            Path next = root.resolve("next");
            Files.writeString(next, text);
            Files.move(next, root.resolve(file), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void now(String uptime) {
        replace("proc/uptime", uptime + " 1.00\n");
    }

    private Process run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        started.add(process);
        return process;
    }

    private Process contained(String group, String... command) throws IOException {
        Process process = run(command);
        Path directory = Files.createDirectory(root.resolve("proc/" + process.pid()));
        Files.writeString(directory.resolve("cgroup"), "0::/machine.slice/" + group + "\n");
        return process;
    }

    private Process watchdog() throws IOException {
        Process watchdog = run(
                "/bin/sh",
                root.resolve("watchdog/watchdog.sh").toString(),
                root.resolve("watchdog").toString(),
                root.resolve("home").toString(),
                root.resolve("proc").toString());
        await().atMost(BOUND).until(() -> Files.exists(root.resolve("watchdog/seen")));
        return watchdog;
    }

    private static void ends(Process process) {
        await().atMost(BOUND).until(() -> !process.isAlive());
    }

    private void pollsAgain(int number) {
        replace("watchdog/feed", number + "\n" + line(ONE) + line(OTHER));
        await().atMost(BOUND)
                .until(() -> Files.readString(root.resolve("watchdog/seen")).startsWith(number + " "));
    }

    private static String line(String container) {
        return "10800 11000 " + container + " i\n";
    }

    @Test
    void aContainerWithAnExpiredLeaseIsTerminatedAndThenKilled() throws IOException {
        Process polite = contained("libpod-" + ONE + ".scope", "sleep", "600");
        Process conmon = contained("libpod-conmon-" + ONE + ".scope", "sleep", "600");
        Process stubborn =
                contained("docker-" + OTHER + ".scope", "/bin/sh", "-c", "trap '' TERM; while :; do sleep 1; done");
        Process stranger = contained("cron.service", "sleep", "600");
        replace("watchdog/feed", "1\n" + line(ONE) + line(OTHER));
        watchdog();
        pollsAgain(2);
        assertThat(polite.isAlive()).as("its time is not over").isTrue();
        now("108.00");
        ends(polite);
        pollsAgain(3);
        assertThat(stubborn.isAlive()).as("it was only asked").isTrue();
        now("110.00");
        ends(stubborn);
        assertThat(stranger.isAlive() && conmon.isAlive()).isTrue();
    }

    @Test
    void theStandInForADeadAgentKeepsOnlyTheRenewedContainerRunning() throws IOException {
        Process renewed = contained("libpod-" + ONE + ".scope", "sleep", "600");
        Process other = contained("libpod-" + OTHER + ".scope", "sleep", "600");
        Path stat =
                Files.writeString(Files.createDirectory(root.resolve("proc/7")).resolve("stat"), "7 (java) S 1\n");
        replace("watchdog/agent", "7\n");
        replace(
                "watchdog/stand-in",
                "printf '0\\n11500 11700 %s i\\n' >renewed.next; mv renewed.next renewed".formatted(ONE));
        replace("watchdog/feed", "1\n" + line(ONE) + line(OTHER));
        watchdog();
        pollsAgain(2);
        assertThat(root.resolve("watchdog/renewed")).as("while the agent lives").doesNotExist();

        Files.delete(stat);
        await().atMost(BOUND).until(() -> Files.exists(root.resolve("watchdog/renewed")));
        now("112.00");
        ends(other);
        pollsAgain(3);
        assertThat(renewed.isAlive()).isTrue();
        now("117.00");
        ends(renewed);
    }

    @Test
    void aContainerThatStartsAfterItsLeaseExpiredIsKilled() throws IOException {
        now("200.00");
        replace("watchdog/feed", "1\n" + line(ONE));
        watchdog();
        ends(contained("libpod-" + ONE + ".scope", "sleep", "600"));
    }

    @Test
    void terminatingTheWatchdogStopsItsContainers() throws IOException {
        Process held = contained("libpod-" + ONE + ".scope", "sleep", "600");
        replace("watchdog/feed", "1\n" + line(ONE));
        watchdog().destroy();
        ends(held);
    }

    @Test
    void theWatchdogExitsWhenNothingIsLeftToWatch() throws IOException {
        replace("watchdog/feed", "1\n" + line(ONE));
        Process watchdog = watchdog();
        Files.delete(root.resolve("watchdog/feed"));
        ends(watchdog);
        assertThat(root.resolve("watchdog")).doesNotExist();
    }

    @Test
    void removingTheNodeStopsTheWatchdogAndItsContainers() throws IOException {
        Process held = contained("libpod-" + ONE + ".scope", "sleep", "600");
        replace("watchdog/feed", "1\n" + line(ONE));
        Process watchdog = watchdog();
        Files.delete(root.resolve("home"));
        ends(watchdog);
        ends(held);
        assertThat(root.resolve("watchdog")).doesNotExist();
    }
}
