package dev.covey.master.vpn.split;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.covey.master.wiring.CurrentFindings;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.model.vpn.SplitListStatus;
import dev.covey.model.vpn.SplitMode;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SplitListControllerTest {

    private final EngineFixture bench = new EngineFixture(new SplitListController());
    private final Map<String, String> files = new ConcurrentHashMap<>(Map.of(
            "/de",
            "# Germany\n11.1.0.0/16\n2A00:0:0::/32\n",
            "/names",
            "\uFEFF*.Example.org # ours\r\n.рф\nregexp:\"x\"\n"));
    private final HttpServer source = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    SplitListControllerTest() throws IOException {
        source.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            exchange.sendResponseHeaders(files.containsKey(path) ? 200 : 404, 0);
            exchange.getResponseBody().write(Json.utf8(files.getOrDefault(path, "missing")));
            exchange.close();
        });
        source.start();
        String origin = "http://127.0.0.1:" + source.getAddress().getPort();
        bench.seed.create(
                "home",
                new SplitListSpec(
                        List.of("own.example"),
                        List.of(),
                        List.of("DE"),
                        List.of(origin + "/{country}", origin + "/names?key=secret"),
                        60));
        bench.seed
                .create("west", new RouteSpec(RouteSpec.Algorithm.ROUND_ROBIN, SplitMode.ONLY, "home"))
                .inbound("i1", "w1", "west");
        bench.settle();
    }

    @AfterEach
    void stop() {
        source.stop(0);
    }

    private void download() throws InterruptedException {
        var started = bench.started.getLast();
        assertThat(started.end()).as("a download is due").isNotDone();
        try {
            started.end().complete(((SplitListDownload) started.effect()).run());
        } catch (ProblemException e) {
            started.end().completeExceptionally(e);
        }
        bench.settle();
    }

    private SplitRules rules(String... inbounds) {
        return SplitRouting.of(bench.resources()).rulesFor(List.of(inbounds), 1000);
    }

    private SplitListStatus status() {
        return bench.resources().require(VpnKinds.SPLIT_LIST, "home").status().orElseThrow();
    }

    @Test
    void aListFollowsItsSourcesAcrossChangesOfMaster() throws InterruptedException {
        assertThat(rules("i1").mode()).as("before the first download").isEqualTo(SplitMode.ALL);
        bench.newTerm();
        download();
        assertThat(rules("i1").listed())
                .isEqualTo(new DestinationSet("own.example example.org xn--p1ai", "11.1.0.0/16 2a00::/32"));
        assertThat(status().skippedLines()).isEqualTo(1);

        files.put("/de", "11.2.0.1");
        bench.newTerm();
        bench.pass(Duration.ofMinutes(59));
        assertThat(bench.started).hasSize(2);
        bench.pass(Duration.ofMinutes(2));
        download();
        assertThat(rules("i1").listed().networks()).isEqualTo("11.2.0.1/32");

        bench.seed.delete(VpnKinds.SPLIT_LIST, "home");
        bench.settle();
        assertThat(bench.resources().view().list(DownloadedList.PREFIX)).isEmpty();
    }

    @Test
    void aChangeDuringADownloadCausesAnother() throws InterruptedException {
        bench.seed.change(
                VpnKinds.SPLIT_LIST,
                "home",
                old -> new SplitListSpec(List.of(), List.of(), List.of("fr"), old.sources(), 60));
        bench.settle();
        download();
        bench.pass(Duration.ofSeconds(1));
        download();
        assertThat(status().error()).endsWith("/fr answered with HTTP status 404 (missing).");
    }

    @Test
    void aBadSourceKeepsTheLastListAndIsReported() throws InterruptedException {
        download();
        SplitRules good = rules("i1");
        String many = IntStream.range(0, 50_001).mapToObj(n -> "d" + n).collect(Collectors.joining("\n"));
        for (String bad : List.of("", "<html>\nBlocked\n</html>", many, "a".repeat(3 << 20))) {
            files.put("/names", bad);
            bench.pass(Duration.ofMinutes(61));
            download();
            assertThat(status().error()).isNotEmpty().doesNotContain("secret");
            assertThat(rules("i1")).isEqualTo(good);
        }
        assertThat(CurrentFindings.types(bench, "split_")).containsExactly("split_list_failed");
    }

    @Test
    void anInboundOverridesItsRouteAndServersThatDisagreeCarryEverything() throws InterruptedException {
        download();
        bench.seed
                .inbound("i2", "w1", "west")
                .change(
                        VpnKinds.INBOUND,
                        "i2",
                        spec -> spec.withSettings(ResourceSeeder.changed(
                                spec.settings(), Map.of("split", "except", "splitList", "home"))));
        assertThat(rules("i1").mode()).isEqualTo(SplitMode.ONLY);
        assertThat(rules("i2").mode()).isEqualTo(SplitMode.EXCEPT);
        assertThat(rules("i1", "i2").mode()).isEqualTo(SplitMode.ALL);
    }
}
