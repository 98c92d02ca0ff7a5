package dev.covey.e2e.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.covey.runtime.net.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Proves the OpenAPI document with a client that knows nothing else. The steps are in {@code drive.py}. */
@Tag("acceptance")
final class GeneratedClientTest {

    private static final Path ROOT = Path.of(System.getProperty("covey.root", ".."));
    private static final Path FILES = ROOT.resolve("tools/test/generated-client");
    private static final String PYTHON = System.getenv().getOrDefault("COVEY_OPENAPI_PYTHON", "");

    @TempDir
    Path directory;

    @Test
    void aClientGeneratedWithoutWarningsDrivesEveryKind() throws Exception {
        assumeFalse(PYTHON.isEmpty(), "needs openapi-python-client, which ./dev test installs");
        run(
                Map.of(),
                PYTHON,
                "-m",
                "openapi_python_client",
                "generate",
                "--fail-on-warning",
                "--meta=none",
                "--path=" + ROOT.resolve("docs/openapi.json"),
                "--config=" + FILES.resolve("config.yml"),
                "--output-path=" + directory.resolve("covey_client"));
        try (LoopbackNode node = new LoopbackNode(directory)) {
            run(
                    Map.of("COVEY_TOKEN", node.token(), "PYTHONPATH", directory.toString()),
                    PYTHON,
                    FILES.resolve("drive.py").toString(),
                    "https://127.0.0.1:" + node.port(3),
                    String.valueOf(FreePorts.block()));
        }
    }

    private void run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        Path log = directory.resolve("python.log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("no_proxy", "127.0.0.1");
        Process process = builder.start();
        if (!process.waitFor(10, TimeUnit.MINUTES)) {
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as("%s", Files.readString(log)).isZero();
    }
}
