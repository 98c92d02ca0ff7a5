package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One field of XHTTP's {@code extra} object. The names and values are those of Xray's {@code SplitHTTPConfig}. Only
 * known ones pass, because a wrong one makes Xray refuse a whole configuration.
 *
 * @param name a dot separates an object from its field, as in {@code xmux.maxConnections}
 */
public record XhttpSetting(String name, String value) {
    /** The name of the padding, which is a setting of its own in Covey. */
    public static final String PADDING = "xPaddingBytes";

    static final String CONCURRENCY = "xmux.maxConcurrency";
    static final NumberRange DEFAULT_PADDING = new NumberRange(100, 1000);

    private static final String FIELD = "xhttpExtra";

    private enum ValueType {
        FLAG("xPaddingObfsMode|noGRPCHeader|noSSEHeader", "true|false", "true or false"),
        NUMBER(
                "scMaxBufferedPosts|serverMaxHeaderBytes|xmux\\.hKeepAlivePeriod",
                "[0-9]{1,6}",
                "a number of up to 6 digits"),
        RANGE(
                "uplinkChunkSize|sc(MaxEachPostBytes|MinPostsIntervalMs|StreamUpServerSecs)"
                        + "|xmux\\.(maxConcurrency|maxConnections|cMaxReuseTimes|hMaxRequestTimes|hMaxReusableSecs)",
                "[0-9]{1,8}(-[0-9]{1,8})?",
                "a number or a range"),
        KEY("xPaddingHeader|(xPadding|session|seq|uplinkData)Key", "[\\w-]{1,64}", "a word"),
        PLACE("(session|seq)Placement", "path|cookie|header|query", "path, cookie, header or query"),
        DATA_PLACE("uplinkDataPlacement", "auto|body|cookie|header", "auto, body, cookie or header"),
        PADDING_PLACE(
                "xPaddingPlacement", "cookie|header|query|queryInHeader", "cookie, header, query or queryInHeader"),
        PADDING_METHOD("xPaddingMethod", "repeat-x|tokenish", "repeat-x or tokenish"),
        METHOD("uplinkHTTPMethod", "(?i)POST|PUT|PATCH|GET", "POST, PUT, PATCH or GET"),
        HEADER("headers\\.(?!(?i)host$)[A-Za-z][\\w-]{0,63}", "[ -~]{1,256}", "up to 256 ASCII characters");

        private final Pattern names;
        private final Pattern values;
        private final String allowed;

        ValueType(String names, String values, String allowed) {
            this.names = Pattern.compile(names);
            this.values = Pattern.compile(values);
            this.allowed = allowed;
        }

        boolean covers(String name) {
            return names.matcher(name).matches();
        }
    }

    /** Reads {@code NAME=VALUE}, or refuses it with a problem. */
    static XhttpSetting parse(String text) {
        String[] pair = text.split("=", 2);
        Optional<ValueType> known = Stream.of(ValueType.values())
                .filter(type -> pair.length == 2 && type.covers(pair[0]))
                .findFirst();
        FieldChecks.that(
                known.isPresent(),
                FIELD,
                "a supported setting with its value, such as sessionPlacement=header",
                pair[0]);
        ValueType type = known.orElseThrow();
        FieldChecks.require(
                type.values.matcher(pair[1]).matches(), FIELD, "must set %s to %s.".formatted(pair[0], type.allowed));
        if (type == ValueType.RANGE) {
            NumberRange.parse(FIELD, pair[1], 0, 99_999_999);
        }
        return new XhttpSetting(pair[0], pair[1]);
    }

    /** Refuses malformed settings, and those that contradict each other. */
    static void check(List<String> texts, String mode, int multiplex) {
        FieldChecks.maxCount(FIELD, texts.size(), 40);
        List<XhttpSetting> all = texts.stream()
                .flatMap(text -> FieldChecks.parsed(() -> parse(text)).stream())
                .toList();
        FieldChecks.require(
                all.stream().map(XhttpSetting::name).distinct().count() == all.size(),
                FIELD,
                "cannot name a setting twice.");
        FieldChecks.require(
                mode.equals("packet-up") || all.stream().noneMatch(XhttpSetting::needsPacketMode),
                "xhttpMode",
                "must be packet-up to upload with GET, in headers or in cookies.");
        long limits = all.stream()
                .filter(each -> each.name.startsWith("xmux.maxCon") && !each.value.matches("[0-]+"))
                .count();
        FieldChecks.require(
                limits <= (multiplex > 0 ? 0 : 1),
                FIELD,
                "can have either xmux.maxConcurrency or xmux.maxConnections, and neither beside multiplex.");
    }

    /** Returns the value as a Boolean, an Integer or a String, as JSON must have it. */
    public Object typedValue() {
        if (ValueType.FLAG.covers(name)) {
            return Boolean.valueOf(value);
        }
        return ValueType.NUMBER.covers(name) ? Integer.valueOf(value) : value;
    }

    /** Whether the listener needs it too. */
    public boolean concernsServer() {
        return !name.matches("(xmux|headers)\\..*|noGRPCHeader|scMinPostsIntervalMs|uplinkChunkSize|uplinkHTTPMethod");
    }

    boolean needsPacketMode() {
        return toString().matches("uplinkDataPlacement=(cookie|header)|uplinkHTTPMethod=(?i)GET");
    }

    @Override
    public String toString() {
        return name + "=" + value;
    }
}
