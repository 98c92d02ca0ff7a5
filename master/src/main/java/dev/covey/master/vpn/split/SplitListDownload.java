package dev.covey.master.vpn.split;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectExecutor;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Downloads all sources of a split list. The result is a {@link DownloadedList} in JSON. If one source fails, the whole
 * download does, because a part of a list would send traffic the wrong way.
 */
public record SplitListDownload(String id, String row, List<String> urls) implements Effect {

    private static final int MAX_SOURCE_BYTES = 2 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Returns the executor of these effects, which blocks one of the given threads for each. */
    public static EffectExecutor executor(Executor threads) {
        return EffectExecutor.blocking(threads, (effect, _) -> ((SplitListDownload) effect).run());
    }

    String run() throws InterruptedException {
        SplitListParser parser = new SplitListParser();
        HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NORMAL)
                .build();
        try {
            for (String url : urls) {
                if (!parser.add(fetch(http, url).lines())) {
                    throw failed(url, "is not a list with one domain or address range on each line");
                }
            }
        } finally {
            http.shutdownNow();
        }
        return Json.text(parser.result());
    }

    private static String fetch(HttpClient http, String url) throws InterruptedException {
        try {
            HttpResponse<byte[]> response = http.sendAsync(
                            HttpRequest.newBuilder(URI.create(url)).build(),
                            BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_SOURCE_BYTES))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (response.statusCode() != 200) {
                throw failed(url, "answered with status " + response.statusCode());
            }
            return new String(response.body(), StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            throw failed(url, "took more than a minute");
        } catch (ExecutionException e) {
            // Their messages may quote what the server has sent.
            throw failed(
                    url,
                    switch (e.getCause()) {
                        case ConnectException _ -> "cannot be reached from the active master";
                        case SSLException _ -> "failed the TLS handshake; check its certificate";
                        case null, default -> "sent an incomplete answer, or more than 2 MiB";
                    });
        }
    }

    private static ProblemException failed(String url, String why) {
        return new ProblemException(
                new Problem.Failed("split_list_download", "%s %s.".formatted(url.split("\\?", 2)[0], why)));
    }
}
