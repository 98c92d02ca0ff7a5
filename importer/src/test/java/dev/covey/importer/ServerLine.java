package dev.covey.importer;

import dev.covey.model.json.Json;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits a share link into its parameters, without the user's secret. Shares no code with Covey's formats. */
final class ServerLine {
    private static final Pattern LINK = Pattern.compile("(\\w+)://[^#]*@([^:@]+):(\\d+)/?\\??([^#]*)#(.*)");

    private ServerLine() {}

    /** The name, the address and the port have the keys of a VMess link. Empty values and {@code none} are left out. */
    static Map<String, String> parameters(String line) {
        Map<String, String> all = new TreeMap<>();
        if (line.startsWith("vmess://")) {
            Json.readTree(Base64.getDecoder().decode(line.substring("vmess://".length())))
                    .forEachEntry((name, value) -> all.put(name, value.asString("")));
            all.remove("id");
        } else {
            MatchResult link = LINK.matcher(line).results().findFirst().orElseThrow();
            all.putAll(Map.of(
                    "scheme",
                    link.group(1),
                    "add",
                    link.group(2),
                    "port",
                    link.group(3),
                    "ps",
                    decoded(link.group(5))));
            Stream.of(link.group(4).split("&"))
                    .map(pair -> pair.split("=", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> all.put(pair[0], decoded(pair[1])));
        }
        all.values().removeIf(value -> value.matches("|none"));
        return all;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
