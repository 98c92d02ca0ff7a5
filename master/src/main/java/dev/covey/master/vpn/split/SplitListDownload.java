package dev.covey.master.vpn.split;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectExecutor;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Downloads all sources of a split list. The result is a {@link DownloadedList} in JSON. If one source fails, the whole
 * download fails, because an incomplete list would misroute traffic.
 */
public record SplitListDownload(String id, String row, List<String> urls) implements Effect {

    private static final int MAX_SOURCE_BYTES = 2 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Returns the executor of these effects, which blocks one of the given threads for each. */
    public static EffectExecutor executor(Executor threads) {
        return EffectExecutor.blocking(threads, (effect, _) -> ((SplitListDownload) effect).run());
    }

    String run() {
        SplitListParser parser = new SplitListParser();
        for (String url : urls) {
            if (!parser.add(fetch(url).lines())) {
                throw failed(url, "is not a list with one domain or address range on each line");
            }
        }
        return Json.text(parser.result());
    }

    private static String fetch(String url) {
        try (OutboundResponse response =
                OutboundRetries.send(() -> new OutboundRequest("GET", URI.create(url), OutboundPolicy.ADMINISTRATOR)
                        .followingRedirects()
                        .send(TIMEOUT)
                        .buffered(MAX_SOURCE_BYTES))) {
            if (response.status() != 200) {
                throw failed(url, "answered with " + response.refusal());
            }
            return new String(response.bytes(MAX_SOURCE_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw failed(url, "cannot be read from the active master: " + e.getMessage());
        }
    }

    private static ProblemException failed(String url, String why) {
        return new ProblemException(
                new Problem.Failed("split_list_download", "%s %s.".formatted(url.split("\\?", 2)[0], why)));
    }
}
