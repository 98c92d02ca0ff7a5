package dev.covey.master.platform.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.time.Clock;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class FailoverRetryTest {

    private final FailoverRetry standby =
            new FailoverRetry(MemoryCluster.of("m1").store("m1"), Clock.system(), ProblemResponses::response);
    private int attempts;

    /** Two answers are lost, the third attempt finds no master, the fourth gets a status. */
    private Optional<ApiResponse> run(boolean repeatable, int status) {
        return standby.run(repeatable, () -> switch (++attempts) {
            case 1, 2 -> throw new ProblemException(new Problem.Unknown("id"));
            case 3 -> Optional.empty();
            default -> Optional.of(ApiResponse.json(status, Json.object()));
        });
    }

    @Test
    void aRequestWithALostResponseIsRetriedOnTheNextMaster() {
        assertThat(run(true, 201).map(ApiResponse::status)).contains(201);
    }

    @Test
    void aRefusalAfterALostResponseLeavesTheOutcomeUnknown() {
        assertThatThrownBy(() -> run(true, 404)).isInstanceOf(ProblemException.class);
    }

    @Test
    void aRequestWithoutAnIdIsSentOnce() {
        assertThatThrownBy(() -> run(false, 201)).isInstanceOf(ProblemException.class);
        assertThat(attempts).isOne();
    }

    @Test
    void commandsConsolesAndRestartsAreNeverRetried() {
        assertThat(Stream.of("/commands", "/commands/7", "/console", ":restart", "/snapshots", "")
                        .filter(FailoverRetryTest::isRepeatable))
                .containsExactly("/snapshots", "");
    }

    private static boolean isRepeatable(String suffix) {
        RequestTarget target = RequestTarget.parse("/v1/clusters/self/instances/web" + suffix, "");
        RequestPeer peer = new RequestPeer(InetAddress.getLoopbackAddress(), List.of());
        ApiRequest request =
                new ApiRequest(RequestMethod.POST, target, _ -> Optional.of("id"), InputStream::nullInputStream, peer);
        return new ApiCall(request, Map.of(), Optional.empty(), "id").isRepeatable();
    }
}
