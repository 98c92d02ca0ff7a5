package dev.covey.master.cluster.backups;

import dev.covey.pki.Sha256Digests;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores backups under a prefix in an S3 bucket. An upload is one request, which the service takes whole or not at all,
 * and whose hash it checks.
 *
 * @param prefix empty, or ends with a slash
 * @param clock tells the time that requests are signed for
 */
public record S3BucketTarget(S3Credentials access, String name, String prefix, InstantSource clock)
        implements BackupTarget {

    /** The S3 size limit for a single upload. */
    private static final long LARGEST = 5L << 30;

    /** Shared, because it is idle between backups. */
    private static final HttpClient CLIENT = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration TRANSFER = Duration.ofHours(1);
    private static final int LARGEST_ANSWER = 8 << 20;
    private static final int MAX_PAGES = 20;
    private static final int OK = 200;
    private static final byte[] GOT = {};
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
            S3ObjectPage objectPage = S3ObjectPage.read(send("GET", uri, BodyPublishers.noBody(), NOTHING, ANSWER));
            objectPage.objects().stream()
                    .filter(object -> object.name().startsWith(prefix))
                    .map(o -> new Stored(o.name().substring(prefix.length()), o.bytes()))
                    .forEach(all::add);
            next = objectPage.next();
            if (next.isEmpty()) {
                return all;
            }
        }
        return all;
    }

    @Override
    public void put(String object, Path file) throws IOException, InterruptedException {
        if (Files.size(file) > LARGEST) {
            throw new IOException("the file exceeds the S3 upload limit of 5 GiB");
        }
        byte[] _ = send("PUT", uri(object), BodyPublishers.ofFile(file), hash(file), TRANSFER);
    }

    @Override
    public void get(String object, Path into) throws IOException, InterruptedException {
        HttpRequest request = request("GET", uri(object), BodyPublishers.noBody(), NOTHING, TRANSFER);
        // Keep error responses out of the file.
        HttpResponse<byte[]> answer = CLIENT.send(
                request,
                info -> info.statusCode() == OK
                        ? BodySubscribers.mapping(BodyHandlers.ofFile(into).apply(info), _ -> GOT)
                        : small().apply(info));
        check(answer);
    }

    @Override
    public void delete(String object) throws IOException, InterruptedException {
        byte[] _ = send("DELETE", uri(object), BodyPublishers.noBody(), NOTHING, ANSWER);
    }

    private byte[] send(String method, URI uri, BodyPublisher body, String hash, Duration longest)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> answer = CLIENT.send(request(method, uri, body, hash, longest), small());
        check(answer);
        return answer.body();
    }

    private HttpRequest request(String method, URI uri, BodyPublisher body, String hash, Duration longest) {
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(longest);
        new AwsRequestSigner(access, clock.instant()).headers(method, uri, hash).forEach(request::header);
        return request.method(method, body).build();
    }

    private static BodyHandler<byte[]> small() {
        return BodyHandlers.limiting(BodyHandlers.ofByteArray(), LARGEST_ANSWER);
    }

    private static void check(HttpResponse<byte[]> answer) throws IOException {
        if (answer.statusCode() / 100 == 2) {
            return;
        }
        Matcher code = CODE.matcher(new String(answer.body(), StandardCharsets.UTF_8));
        String why = code.find() ? code.group(1) : "HTTP " + answer.statusCode();
        String message = "the S3 service returned " + why;
        throw why.equals("NoSuchKey") ? new FileNotFoundException(message) : new IOException(message);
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
            DigestInputStream hashed = new DigestInputStream(in, MessageDigest.getInstance("SHA-256"));
            hashed.transferTo(java.io.OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(hashed.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return "s3://" + name + "/" + prefix;
    }
}
