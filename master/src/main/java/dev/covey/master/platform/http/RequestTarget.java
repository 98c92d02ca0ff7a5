package dev.covey.master.platform.http;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The target of an HTTP request: decoded path segments and query parameters (RFC 3986). Ambiguous input is rejected:
 * dot segments, empty segments, encoded control characters, duplicate parameters.
 *
 * @param path the raw path, without the query
 * @param rawQuery the raw query, without the question mark; empty for none
 * @param segments the decoded path segments; empty for the root
 * @param query the decoded parameters
 */
public record RequestTarget(String path, String rawQuery, List<String> segments, Map<String, String> query) {

    private static final int MAX_LENGTH = 8192;
    private static final int MAX_PARAMETERS = 32;
    private static final Pattern ENCODED = Pattern.compile("(?:[!-~&&[^%]]++|%\\p{XDigit}{2})*+");
    private static final Pattern FOLDER = Pattern.compile("/[a-z]+/");

    /** Copies the collections. */
    public RequestTarget {
        segments = List.copyOf(segments);
        query = Map.copyOf(query);
    }

    /** Reads the raw path and the raw query (without question mark, empty for none). */
    public static RequestTarget parse(String path, String query) {
        if (path.length() + query.length() > MAX_LENGTH) {
            throw bad("The path is longer than " + MAX_LENGTH + " characters.");
        }
        if (!path.startsWith("/")) {
            throw bad("The path must start with '/'.");
        }
        return new RequestTarget(path, query, segments(path), parameters(query));
    }

    /** Returns the path segments as they were sent, where {@code %3A} still differs from a colon. */
    public List<String> rawSegments() {
        return segments.isEmpty() ? List.of() : List.of(path.substring(1).split("/"));
    }

    /** Decodes one of the {@link #rawSegments}, or a part of one. */
    static String decodeSegment(String raw) {
        return decode(raw, false);
    }

    /** The value of a query parameter, if it was sent. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(query.get(name));
    }

    /** Returns whether a query parameter is {@code true}. Rejects values other than true and false. */
    public boolean flag(String name) {
        String value = query.getOrDefault(name, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw bad("The parameter '" + name + "' must be true or false.");
        }
        return value.equals("true");
    }

    private static List<String> segments(String path) {
        // People type "/docs/".
        String inner = path.substring(1, path.length() - (FOLDER.matcher(path).matches() ? 1 : 0));
        if (inner.isEmpty()) {
            return List.of();
        }
        List<String> segments = new ArrayList<>();
        for (String raw : inner.split("/", -1)) {
            String segment = decodeSegment(raw);
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
                throw HttpErrors.noSuchPath();
            }
            segments.add(segment);
        }
        return List.copyOf(segments);
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> parameters = new LinkedHashMap<>();
        if (query.isEmpty()) {
            return parameters;
        }
        for (String pair : query.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = decode(equals < 0 ? pair : pair.substring(0, equals), true);
            String value = equals < 0 ? "true" : decode(pair.substring(equals + 1), true);
            if (parameters.put(name, value) != null || parameters.size() > MAX_PARAMETERS) {
                throw bad("A query may have each parameter once, and at most 32.");
            }
        }
        return parameters;
    }

    private static String decode(String raw, boolean plusIsBlank) {
        if (!ENCODED.matcher(raw).matches()) {
            throw bad("The path is not percent-encoded UTF-8.");
        }
        byte[] bytes = URLDecoder.decode(plusIsBlank ? raw : raw.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
                .getBytes(StandardCharsets.ISO_8859_1);
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            if (text.chars().anyMatch(Character::isISOControl)) {
                throw bad("The path contains control characters.");
            }
            return text;
        } catch (CharacterCodingException e) {
            throw bad("The path is not percent-encoded UTF-8.");
        }
    }

    private static RuntimeException bad(String message) {
        return HttpErrors.malformed("malformed_path", message);
    }
}
