package dev.covey.master.cluster.backups;

import dev.covey.master.cluster.backups.BackupTarget.Stored;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.master.platform.outbound.ResumedDownload;
import dev.covey.model.Sha256Digests;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores backups under a prefix in an S3 bucket. Each upload is a single request. The service verifies its hash, and
 * stores either the whole file or nothing.
 *
 * @param prefix empty, or ends with a slash
 * @param clock supplies the time for request signatures
 */
public record S3BucketTarget(S3Credentials access, String name, String prefix, InstantSource clock)
        implements BackupTarget {

    /** The S3 size limit for a single upload. */
    private static final long LARGEST = 5L << 30;

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration TRANSFER = Duration.ofHours(1);
    private static final Duration SILENCE = Duration.ofMinutes(5);
    private static final int LARGEST_ANSWER = 8 << 20;
    private static final int MAX_PAGES = 1_000;

    private static final String NOTHING = Sha256Digests.hex("");
    private static final Pattern CODE = Pattern.compile("<Code>([A-Za-z0-9.]{1,64})</Code>");

    @Override
    public List<Stored> list() throws IOException, InterruptedException {
        List<Stored> all = new ArrayList<>();
        String next = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            // The signature requires query parameters sorted by name.
            String from = next.isEmpty() ? "" : "continuation-token=" + encoded(next) + "&";
            URI uri = uri("", "?" + from + "delimiter=%2F&list-type=2&prefix=" + encoded(prefix));
            S3ObjectPage objectPage = S3ObjectPage.read(call(() -> request("GET", uri, NOTHING), ANSWER));
            objectPage.objects().stream()
                    .filter(object -> object.name().startsWith(prefix))
                    .map(o -> new Stored(o.name().substring(prefix.length()), o.bytes()))
                    .forEach(all::add);
            next = objectPage.next();
            if (next.isEmpty()) {
                return all;
            }
        }
        throw new IOException("the folder has more than %d pages of objects".formatted(MAX_PAGES));
    }

    @Override
    public void put(String object, Path file) throws IOException, InterruptedException {
        if (Files.size(file) > LARGEST) {
            throw new IOException("the file exceeds the S3 upload limit of 5 GiB");
        }
        String hash = hash(file);
        byte[] _ = call(() -> request("PUT", uri(object), hash).body(file), TRANSFER);
    }

    @Override
    public void get(String object, Path into) throws IOException, InterruptedException {
        try (var answer = new ResumedDownload(offset -> send(
                        () -> request("GET", uri(object), NOTHING).from(offset).send(TRANSFER)));
                OutputStream out = Files.newOutputStream(into)) {
            answer.copyTo(out, LARGEST);
        }
    }

    @Override
    public void delete(String object) throws IOException, InterruptedException {
        byte[] _ = call(() -> request("DELETE", uri(object), NOTHING), ANSWER);
    }

    private static byte[] call(Supplier<OutboundRequest> request, Duration longest) throws IOException {
        try (OutboundResponse answer = send(() -> request.get().send(longest).buffered(LARGEST_ANSWER))) {
            return answer.bytes(LARGEST_ANSWER);
        }
    }

    /** Returns a successful response. */
    private static OutboundResponse send(OutboundRetries.Attempt<OutboundResponse> attempt) throws IOException {
        OutboundResponse answer = OutboundRetries.send(attempt);
        if (answer.status() / 100 == 2) {
            return answer;
        }
        try (answer) {
            throw failure(answer);
        }
    }

    private OutboundRequest request(String method, URI uri, String hash) {
        var request = new OutboundRequest(method, uri, OutboundPolicy.ADMINISTRATOR)
                .silentForAtMost(SILENCE)
                .header("Host", AwsRequestSigner.host(uri));
        new AwsRequestSigner(access, clock.instant()).headers(method, uri, hash).forEach(request::header);
        return request;
    }

    private static IOException failure(OutboundResponse answer) throws IOException {
        Matcher code = CODE.matcher(new String(answer.bytes(LARGEST_ANSWER), StandardCharsets.UTF_8));
        String why = code.find() ? code.group(1) : "HTTP " + answer.status();
        String message = "the S3 service returned " + why;
        return why.equals("NoSuchKey") ? new FileNotFoundException(message) : new IOException(message);
    }

    private URI uri(String object) {
        return uri("/" + encoded(prefix + object).replace("%2F", "/"), "");
    }

    private URI uri(String path, String query) {
        String endpoint = access.endpoint().toString().replaceAll("/$", "");
        return URI.create(endpoint + "/" + name + path + query);
    }

    /** Percent-encodes everything but letters, digits and {@code -._~}, as signing requires. */
    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static String hash(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            DigestInputStream hashed = new DigestInputStream(in, Sha256Digests.newDigest());
            hashed.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(hashed.getMessageDigest().digest());
        }
    }

    @Override
    public String toString() {
        return "s3://" + name + "/" + prefix;
    }
}
