package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ApplicationLab;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs small Compose files under Docker Compose with Podman and under Covey, and compares what their containers see.
 */
@Tag("acceptance")
@Tag("long")
final class ComposeParityTest {

    private static final Duration BOUND = Duration.ofMinutes(1);

    private static final String BOX =
            "x-box: &box {image: %s, command: sleep 999, stop_signal: SIGKILL}\n".formatted(ApplicationLab.IMAGE);

    /** What lies beside each Compose file. */
    private static final String FILES = """
            set -e; mkdir pages uploads; echo page >pages/index.html
            echo logo >uploads/logo; chmod 640 uploads/logo; chown -R 1000:1001 uploads
            echo NAME=world >.env; printf '# A comment\\nV_A=first\\nV_B=first\\n\\nV_C=first\\n' >first.env
            echo V_B=second >second.env
            """;

    @RegisterExtension
    static final ClassCluster<ApplicationLab> CLUSTER = new ClassCluster<>(machines -> {
        TestMachines.needPodman();
        var _ = TestMachines.program("docker-compose", "COVEY_COMPOSE");
        LabHost server = machines.host("server", 1);
        PodmanSetup.prepare(server);
        return ApplicationLab.start(machines, server);
    });

    @TestFactory
    Stream<DynamicTest> theContainersSeeTheSame() throws IOException {
        ApplicationLab lab = CLUSTER.get();
        try (InputStream in = ComposeParityTest.class.getResourceAsStream("compose-cases.yaml")) {
            List<String> cases = List.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^--- # "));
            assertThat(cases).hasSizeGreaterThan(20);
            return cases.stream()
                    .skip(1)
                    .map(text -> text.split("\n", 2))
                    .map(parts -> DynamicTest.dynamicTest(parts[0], () -> compare(lab, parts[0], BOX + parts[1])));
        }
    }

    private static void compare(ApplicationLab lab, String name, String file) {
        lab.write("/root/%s/compose.yaml".formatted(name), file);
        lab.run(name, FILES + "yq -r '.\"x-probe\"' compose.yaml >probe");
        String shows = lab.run(name, "yq -r '.\"x-shows\"' compose.yaml");
        String stopped = lab.run(name, "yq -r '.\"x-stop\" // \"\"' compose.yaml");
        // The other name keeps Covey from taking these containers over.
        var reference = CompletableFuture.runAsync(() -> lab.run(
                name,
                "compose -p reference up -d" + (stopped.isEmpty() ? "" : " && compose -p reference stop " + stopped)));
        try {
            lab.run(
                    name,
                    "covey project deploy"
                            + (stopped.isEmpty() ? "" : " && covey project stop %s %s".formatted(name, stopped)));
            reference.join();
            String inside = " sh -c \"exec 2>&1; $(cat probe)\" </dev/null";
            String expected = await().atMost(BOUND)
                    .pollDelay(Duration.ZERO)
                    .until(
                            () -> lab.tried(name, "podman exec $(podman ps -q --filter 'name=reference.app')" + inside)
                                    .output(),
                            output -> output.contains(shows));
            await().atMost(BOUND)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(() -> assertThat(
                                    lab.tried(name, "covey project exec %s app --".formatted(name) + inside)
                                            .output())
                            .isEqualTo(expected));
        } finally {
            var _ = reference.exceptionally(_ -> null).join();
            var _ = lab.tried(
                    name,
                    "compose -p reference down --volumes --timeout 0 & covey project delete %s --volumes --yes; wait"
                            .formatted(name));
        }
    }
}
