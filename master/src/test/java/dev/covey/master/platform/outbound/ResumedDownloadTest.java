package dev.covey.master.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
final class ResumedDownloadTest {

    private final byte[] file = new byte[300_000];
    private final UnsteadyServer service;
    private final HttpServer server;

    ResumedDownloadTest() throws IOException {
        new Random(1).nextBytes(file);
        service = new UnsteadyServer(file);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", service::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private OutboundResponse open(long offset) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        return OutboundRetries.send(() -> new OutboundRequest("GET", url, OutboundPolicy.ADMINISTRATOR)
                .from(offset)
                .send(Duration.ofMinutes(1)));
    }

    private byte[] download() throws IOException {
        try (var download = new ResumedDownload(this::open)) {
            return download.readAllBytes();
        }
    }

    @Test
    void aFileArrivesThroughRefusalsAndBrokenConnectionsWithoutRepeatingAByte() throws IOException {
        service.refusing(503, "", "")
                .hangingUp()
                .cuttingAfter(100_000)
                .refusing(429, "1", "")
                .cuttingAfter(50_000);

        assertThat(download()).isEqualTo(file);
        assertThat(service.ranges).containsExactly("", "", "", "bytes=100000-", "bytes=100000-", "bytes=150000-");
    }

    @Test
    void aServerWithoutRangesGivesTheSameFile() throws IOException {
        service.cuttingAfter(100_000).ignoringTheRange();

        assertThat(download()).isEqualTo(file);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"404|''", "403|1", "429|21600", "503|Fri, 01 Jan 2100 00:00:00 GMT"})
    void aFinalAnswerOrALongPauseIsLeftToTheCaller(int status, String retryAfter) throws IOException {
        service.refusing(status, retryAfter, "why");

        try (OutboundResponse response = open(0)) {
            assertThat(response.status()).isEqualTo(status);
            assertThat(response.bytes(10)).asString().isEqualTo("why");
        }
        assertThat(service.ranges).hasSize(1);
    }
}
