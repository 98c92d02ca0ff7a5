package dev.covey.master.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
    private final URI url;
    private Duration silence = Duration.ofMinutes(1);

    ResumedDownloadTest() throws IOException {
        new Random(1).nextBytes(file);
        service = new UnsteadyServer(file);
        url = service.listen();
    }

    @AfterEach
    void stop() {
        service.close();
    }

    private OutboundResponse open(long offset) throws IOException {

        return OutboundRetries.send(() -> new OutboundRequest("GET", url, OutboundPolicy.ADMINISTRATOR)
                .from(offset)
                .silentForAtMost(silence)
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
    void aServerThatStallsIsAskedAgain() throws IOException {
        silence = Duration.ofSeconds(3);
        service.silent().stallingAfter(100_000);
        assertThat(download()).isEqualTo(file);
        assertThat(service.ranges).contains("bytes=100000-");
    }

    @Test
    void aBufferedAnswerThatBreaksIsFetchedAgain() throws IOException {
        service.cuttingAfter(100_000);
        try (OutboundResponse response =
                OutboundRetries.send(() -> new OutboundRequest("GET", url, OutboundPolicy.ADMINISTRATOR)
                        .send(silence)
                        .buffered(file.length))) {
            assertThat(response.bytes(file.length)).isEqualTo(file);
        }
    }

    @Test
    void aRefusalHasTheServersExplanation() throws IOException {
        service.refusing(503, "3600", "Back at\u001b noon\n");
        try (OutboundResponse response = open(0)) {
            assertThat(response.refusal()).isEqualTo("HTTP status 503 (Back at noon), and asks for a pause of 3600 s");
        }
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
