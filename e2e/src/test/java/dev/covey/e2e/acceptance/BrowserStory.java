package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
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
final class BrowserStory {

    private static final Duration BOUND = Duration.ofMinutes(10);

    private final String command;

    /** Skips the test where the browser or the console's packages are missing. */
    BrowserStory(String file) {
        Path console = Path.of("../console").toAbsolutePath().normalize();
        String node = TestMachines.program("node", "COVEY_NODE");
        String chromium = TestMachines.onPath("chromium-headless-shell")
                .filter(_ -> System.getenv("CHROMIUM") == null)
                .orElseGet(() -> TestMachines.program("chromium", "CHROMIUM"));
        Path playwright = console.resolve("node_modules/@playwright/test/cli.js");
        Assumptions.assumeTrue(Files.exists(playwright), "needs the console's packages: ./dev test installs them");
        command = "CHROMIUM=%s COVEY_TEST_RESULTS=/root/results %s %s test -c %s %s"
                .formatted(
                        chromium, node, playwright, console.resolve("e2e/real/playwright.config.ts"), "real/" + file);
    }

    /** Runs the story with the variables that describe its cluster, and returns its exit code. */
    int run(TestMachines machines, Map<String, String> variables) throws IOException {
        String environment = variables.entrySet().stream()
                .map(e -> e.getKey() + "='" + e.getValue() + "'")
                .collect(Collectors.joining(" "));
        LabHost browser = machines.host("browser", 30);
        RunningProcess story = browser.start("story", "env " + environment + " " + command);
        int exit = story.await(BOUND);
        System.out.println(story.output());
        keepScreenshots(browser.written("/root"));
        return exit;
    }

    /** The host's files go with the lab, so its screenshots are copied to console/target/real. */
    private static void keepScreenshots(Path from) throws IOException {
        Path to = Files.createDirectories(Path.of("../console/target/real"));
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".png")).toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
