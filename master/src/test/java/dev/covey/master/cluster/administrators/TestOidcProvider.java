package dev.covey.master.cluster.administrators;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.TestPrograms;
import dev.covey.master.wiring.TestApiClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs oidc-provider, a certified OpenID provider from the console's packages, and uses it as a browser does. */
final class TestOidcProvider implements AutoCloseable {

    static final String ORIGIN = "https://covey.example.org:8443";
    static final String SECRET = "the client's secret";

    final String issuer;
    private final Process process;

    TestOidcProvider(Map<String, String> environment) throws IOException {
        Path console = Path.of(System.getProperty("covey.root", ".."), "console");
        Assumptions.assumeTrue(
                Files.exists(console.resolve("node_modules/oidc-provider")),
                "needs the console's packages: ./dev test installs them");
        ProcessBuilder builder = new ProcessBuilder(
                        TestPrograms.need("COVEY_NODE", "node").toString(),
                        console.resolve("scripts/oidc-provider.mjs").toString(),
                        ORIGIN + "/oidc")
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        process = builder.start();
        issuer = process.inputReader()
                .lines()
                .filter(line -> line.startsWith("http"))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Logs in, and returns the parameters with which the browser comes back.
     *
     * @param user the subject, the name and the groups, separated by blanks
     */
    Map<String, String> logIn(String url, String user) {
        Map<String, String> cookies = new TreeMap<>();
        String next = url;
        while (!next.startsWith(ORIGIN)) {
            String query =
                    next.contains("/interaction/") ? "?user=" + URLEncoder.encode(user, StandardCharsets.UTF_8) : "";
            TestApiClient.Answer answer = new TestApiClient("")
                    .with("Cookie", String.join("; ", cookies.values()))
                    .get(next + query);
            assertThat(answer.status()).as(answer.text()).isEqualTo(303);
            answer.response()
                    .headers()
                    .allValues("Set-Cookie")
                    .forEach(cookie -> cookies.put(cookie.split("=", 2)[0], cookie.split(";", 2)[0]));
            next = URI.create(issuer).resolve(answer.header("Location")).toString();
        }
        return parameters(next);
    }

    static Map<String, String> parameters(String url) {
        return Stream.of(URI.create(url).getQuery().split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Starts or stops publishing a key that is not the one that signs. */
    void toggleForgery() {
        assertThat(new TestApiClient(issuer).get("/forge").status()).isEqualTo(200);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
