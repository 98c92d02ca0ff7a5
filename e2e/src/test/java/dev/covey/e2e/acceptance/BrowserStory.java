package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs one file of {@code console/e2e/real} in Chromium, on a host of its own. */
public final class BrowserStory {

    private static final Duration BOUND = Duration.ofMinutes(10);

    private static final Path CONSOLE = Path.of(System.getProperty("covey.root", ".."), "console")
            .toAbsolutePath()
            .normalize();

    private final String command;

    /** Skips the test where the browser or the console's packages are missing. */
    public BrowserStory(String file) {

        String node = TestMachines.program("node", "COVEY_NODE");
        String chromium = TestMachines.onPath("chromium-headless-shell")
                .filter(_ -> System.getenv("CHROMIUM") == null)
                .orElseGet(() -> TestMachines.program("chromium", "CHROMIUM"));
        Path playwright = CONSOLE.resolve("node_modules/@playwright/test/cli.js");
        Assumptions.assumeTrue(Files.exists(playwright), "needs the console's packages: ./dev test installs them");
        command = "CHROMIUM=%s COVEY_TEST_RESULTS=/root/results %s %s test -c %s %s"
                .formatted(
                        chromium, node, playwright, CONSOLE.resolve("e2e/real/playwright.config.ts"), "real/" + file);
    }

    /** Runs the story with the variables that describe its cluster, and returns its exit code. */
    public int run(TestMachines machines, Map<String, String> variables) throws IOException {
        ShellRunner.Result result = run(machines.host("browser", 30), variables);
        System.out.println(result.output());
        return result.exit();
    }

    /** Runs the story on a host. */
    public ShellRunner.Result run(LabHost browser, Map<String, String> variables) throws IOException {
        String environment = variables.entrySet().stream()
                .map(e -> e.getKey() + "='" + e.getValue() + "'")
                .collect(Collectors.joining(" "));
        RunningProcess story = browser.start("story-" + System.nanoTime(), "env " + environment + " " + command);
        int exit = story.await(BOUND);
        keepScreenshots(browser.written("/root"));
        return new ShellRunner.Result(exit, story.output());
    }

    /** The host's files go with the lab, so its screenshots are copied to console/target/real. */
    private static void keepScreenshots(Path from) throws IOException {
        Path to = Files.createDirectories(CONSOLE.resolve("target/real"));
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".png")).toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
