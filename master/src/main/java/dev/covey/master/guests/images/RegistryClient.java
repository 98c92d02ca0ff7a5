package dev.covey.master.guests.images;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.master.platform.outbound.ResumedDownload;
import dev.covey.model.DisplayNames;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads one repository of a registry (OCI distribution specification, "Pull"; Docker's token authentication). It uses
 * HTTPS, and like Docker plain HTTP on loopback. For one thread; blocks.
 */
final class RegistryClient {
    private static final String DOCKER_HUB = "registry-1.docker.io";
    private static final String MANIFEST_TYPES =
            "application/vnd.oci.image.index.v1+json, application/vnd.oci.image.manifest.v1+json,"
                    + " application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.docker.distribution.manifest.v2+json";
    private static final Pattern CHALLENGE_FIELD = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final int MAX_DOCUMENT_BYTES = 4 << 20;
    private static final int MAX_EXPLANATION = 300;
    private static final Duration DOCUMENT_TIME = Duration.ofMinutes(1);
    private static final Duration LAYER_TIME = Duration.ofHours(12);

    private final URI base;
    private final OutboundPolicy policy;
    private final ManifestCache manifests;
    private final Optional<String> login;
    private Optional<String> authorization = Optional.empty();

    /** Takes the login as {@code USER:PASSWORD}. */
    RegistryClient(ImageReference reference, Optional<String> login, OutboundPolicy policy, ManifestCache manifests) {
        this.manifests = manifests;
        this.base = base(reference);
        this.policy = policy;
        this.login = login.map(text -> "Basic " + Base64.getEncoder().encodeToString(Json.utf8(text)));
    }

    /** Returns the URL of a reference's repository, with Docker's rules for short names. */
    static URI base(ImageReference reference) {
        String path = reference
                .repository()
                .substring(reference.registry().map(host -> host.length() + 1).orElse(0));
        String host = reference
                .registry()
                .filter(name -> !name.matches("(index\\.)?docker\\.io"))
                .orElse(DOCKER_HUB);
        boolean loopback = host.matches("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");
        boolean official = host.equals(DOCKER_HUB) && !path.contains("/");
        return URI.create(
                "%s://%s/v2/%s%s/".formatted(loopback ? "http" : "https", host, official ? "library/" : "", path));
    }

    /**
     * Returns {@code manifests/TAG}, {@code manifests/DIGEST} or a small {@code blobs/DIGEST}, unverified. Docker Hub
     * counts each GET of a manifest against a limit, and no HEAD. So a HEAD resolves the tag and proves the login, and
     * a manifest is fetched only once.
     */
    byte[] document(String path) throws IOException {
        Optional<byte[]> known =
                path.startsWith("manifests/") ? currentDigest(path).flatMap(manifests::find) : Optional.empty();
        if (known.isPresent()) {
            return known.get();
        }
        try (OutboundResponse response = requireSuccess(fetch("GET", path, 0, DOCUMENT_TIME))) {
            byte[] document = response.bytes(MAX_DOCUMENT_BYTES);
            if (path.startsWith("manifests/")) {
                manifests.keep(document);
            }
            return document;
        }
    }

    private Optional<String> currentDigest(String path) throws IOException {
        try (OutboundResponse response = fetch("HEAD", path, 0, DOCUMENT_TIME)) {
            return response.header("Docker-Content-Digest").filter(_ -> response.status() == 200);
        }
    }

    /** Opens a layer, given its hexadecimal digest. */
    InputStream layer(String digest) throws IOException {
        return new ResumedDownload(
                offset -> requireSuccess(fetch("GET", "blobs/sha256:" + digest, offset, LAYER_TIME)));
    }

    private OutboundResponse fetch(String method, String path, long offset, Duration limit) throws IOException {
        URI url = base.resolve(path);
        OutboundRetries.Attempt<OutboundResponse> ask =
                () -> request(method, url, policy, authorization).from(offset).send(limit);
        OutboundResponse response = OutboundRetries.send(ask);
        if (response.status() == 401) {
            response.close();
            authorization = authorize(response.header("WWW-Authenticate").orElse(""));
            response = OutboundRetries.send(ask);
        }
        if (response.status() / 100 != 3) {
            return response;
        }
        response.close();
        // Layers often come from another company's storage, which must not get the login.
        URI storage = referral(url, response.header("Location").orElse(""));
        return OutboundRetries.send(() -> request(method, storage, policy.referredBy(base.getHost()), Optional.empty())
                .from(offset)
                .followingRedirects()
                .send(limit));
    }

    private static OutboundRequest request(
            String method, URI url, OutboundPolicy policy, Optional<String> authorization) {
        OutboundRequest request = new OutboundRequest(method, url, policy).header("Accept", MANIFEST_TYPES + ", */*");
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    private Optional<String> authorize(String challenge) throws IOException {
        if (!challenge.matches("(?i)Bearer .*")) {
            return login;
        }
        Map<String, String> fields = new TreeMap<>();
        CHALLENGE_FIELD.matcher(challenge).results().forEach(field -> fields.put(field.group(1), field.group(2)));
        String realm = fields.getOrDefault("realm", "");
        String query = Stream.of("service", "scope")
                .filter(fields::containsKey)
                .map(name -> name + "=" + URLEncoder.encode(fields.get(name), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", realm.contains("?") ? "&" : "?", ""));
        URI tokens = referral(base, realm + query);
        try (OutboundResponse response = requireSuccess(OutboundRetries.send(() ->
                request("GET", tokens, policy.referredBy(base.getHost()), login).send(DOCUMENT_TIME)))) {
            JsonNode answer = ImageManifest.json(response.bytes(MAX_DOCUMENT_BYTES));
            return Optional.of("Bearer "
                    + answer.path("token").asString(answer.path("access_token").asString("")));
        }
    }

    private URI referral(URI from, String target) throws OutboundException {
        try {
            URI url = from.resolve(new URI(target));
            if (url.getHost() != null && List.of("https", base.getScheme()).contains(url.getScheme())) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Its message would quote a signed URL.
        }
        throw new OutboundException("it refers to an address that is malformed or lacks HTTPS");
    }

    private static OutboundResponse requireSuccess(OutboundResponse response) throws IOException {
        if (response.hasFile()) {
            return response;
        }
        try (response) {
            throw new IOException(
                    switch (response.status()) {
                        case 401, 403 -> "the registry refuses the login, needs one, or has no such repository";
                        case 404 -> "the registry has no such image";
                        case 429 ->
                            "the registry limits the number of pulls; wait, or use a login" + explanation(response);
                        default -> "the registry answered with status " + response.status() + explanation(response);
                    });
        }
    }

    /** Quotes only an error in the format of registries, so that no other server's pages can be read this way. */
    private static String explanation(OutboundResponse response) {
        try {
            String message = ImageManifest.json(response.bytes(MAX_DOCUMENT_BYTES))
                    .at("/errors/0/message")
                    .stringValue("");
            return message.isEmpty()
                    ? ""
                    : " (%s)".formatted(DisplayNames.prefix(message.replaceAll("[^ -~]", " "), MAX_EXPLANATION));
        } catch (IOException e) {
            return "";
        }
    }
}
