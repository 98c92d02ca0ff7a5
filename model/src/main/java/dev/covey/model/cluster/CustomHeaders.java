package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates and parses the response headers that a seller sends to apps, written as "Name: value". Thread-safe. */
public final class CustomHeaders {
    private static final int MAX_COUNT = 32;

    /** Half of the 8 KiB that HTTP servers commonly allow for all headers of a response. */
    private static final int MAX_TOTAL_LENGTH = 4096;

    private static final Pattern LINE = Pattern.compile("([A-Za-z][\\w-]{0,63}): *([!-~][ -~]*)");

    /** Headers that frame a message, or that instruct a browser, a cache or a reverse proxy. */
    private static final Pattern OF_HTTP = anyOf("""
            connection keep-alive te trailer transfer-encoding upgrade http2-settings host date server via status
            content-.* accept-.* proxy-.* location refresh link alt-svc retry-after
            .*cache-control surrogate-.* pragma expires age etag last-modified vary
            set-cookie2? clear-site-data www-authenticate strict-transport-security public-key-pins.* expect-ct
            access-control-.* cross-origin-.* sec-.* timing-allow-origin service-worker-allowed nel report.*
            (referrer|permissions|feature|document)-policy.* x-content-.* x-frame-options x-xss-protection
            x-permitted-cross-domain-policies x-robots-tag x-accel-.* x-.*send-?file.*
            """);

    private static final Pattern OF_COVEY = anyOf("""
            subscription-userinfo profile-title profile-web-page-url support-url announce
            fallback-url new-url moved-permanently-to x-hwid-.* covey-.* request-id
            """);

    private CustomHeaders() {}

    private static Pattern anyOf(String names) {
        return Pattern.compile(names.strip().replaceAll("\\s+", "|"));
    }

    static void check(String field, List<String> lines) {
        FieldChecks.maxCount(field, lines.size(), MAX_COUNT);
        FieldChecks.require(
                lines.stream().mapToInt(String::length).sum() <= MAX_TOTAL_LENGTH,
                field,
                "can have at most " + MAX_TOTAL_LENGTH + " characters in total.");
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : lines) {
            Matcher header = LINE.matcher(line);
            boolean wellFormed = header.matches();
            FieldChecks.that(wellFormed, field, "'Name: value' on one line, in printable ASCII", line);
            if (wellFormed) {
                String name = header.group(1);
                String refusal = "cannot set '" + name + "'";
                FieldChecks.require(
                        !isIn(OF_HTTP, name),
                        field,
                        refusal + ", which controls how the response is delivered or protected.");
                FieldChecks.require(
                        !isIn(OF_COVEY, name),
                        field,
                        refusal + ", which Covey sets from the user's account and the cluster's other settings.");
                FieldChecks.require(seen.add(name), field, refusal + " twice.");
            }
        }
    }

    /** Returns the values by name. Skips malformed and reserved headers, because stored data is not validated. */
    public static Map<String, String> parse(List<String> lines) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (String line : lines) {
            Matcher header = LINE.matcher(line);
            if (header.matches() && !isIn(OF_HTTP, header.group(1)) && !isIn(OF_COVEY, header.group(1))) {
                headers.put(header.group(1), header.group(2).strip());
            }
        }
        return headers;
    }

    /** Some proxies read an underscore as a hyphen. */
    private static boolean isIn(Pattern names, String name) {
        return names.matcher(name.toLowerCase(Locale.ROOT).replace('_', '-')).matches();
    }
}
