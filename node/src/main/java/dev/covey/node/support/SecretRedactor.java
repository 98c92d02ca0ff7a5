package dev.covey.node.support;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Removes what looks like a secret from texts and JSON documents.
 *
 * @param known secrets to remove whatever they look like
 */
record SecretRedactor(List<String> known) {
    static final String MARK = "[redacted]";

    /** Fields that users fill with anything, that quote their programs, or that help to connect to an inbound. */
    private static final Set<String> FIELDS = Set.of(
            "environment",
            "userData",
            "command",
            "releaseCommand",
            "labels",
            "parameters",
            "log",
            "sources",
            "publicKey",
            "shortIds",
            "path",
            "subscriptionUrls");

    private static final String MIXED = "(?=%1$s*[A-Z])(?=%1$s*[a-z])(?=%1$s*[0-9])%1$s{%2$d,}";

    /**
     * Group 1 stays. Each repetition is bounded or cannot start twice in one word, so a long line takes no long time.
     */
    private static final List<Pattern> SECRETS = List.of(
            Pattern.compile("(?s)()-----BEGIN [A-Z ]{0,40}PRIVATE KEY-----.*?(?:-----END [A-Z ]{0,40}KEY-----|\\z)"),
            Pattern.compile("\\b(covey1-)[\\w-]+"),
            Pattern.compile("\\b(covey_)[0-9A-Za-z]{38}"),
            Pattern.compile("\\b((?:vless|vmess|trojan|ss|hysteria2|hy2)://)\\S+"),
            Pattern.compile("(://)[^/\\s@]{1,512}(?=@)"),
            Pattern.compile("(https?://[^\\s?]{1,512}\\?)[^\\s\"']+"),
            Pattern.compile("(/sub/)[^\\s\"']+"),
            Pattern.compile("(?i)((?:authorization|cookie): *)[^\\n]+"),
            Pattern.compile("(?i)((?:password|passphrase|secret|token|key)(?:=|\" ?: ?))(?:\"[^\"\\n]*\"|[^\\s,]+)"),
            // Tokens and keys in Base64, but not the names of classes in a stack trace.
            Pattern.compile("()(?<![0-9A-Za-z.$])" + MIXED.formatted("[0-9A-Za-z]", 24)),
            Pattern.compile("()(?<![\\w+-])" + MIXED.formatted("[\\w+-]", 43)));

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    String redact(String text) {
        String result = text;
        for (String secret : known) {
            result = result.replace(secret, MARK);
        }
        for (Pattern pattern : SECRETS) {
            result = pattern.matcher(result).replaceAll("$1" + MARK);
        }
        return result;
    }

    /** For the VPN core's log, where a UUID is a user's credential. Elsewhere it is the id of a resource. */
    static String withoutUuids(String text) {
        return UUID.matcher(text).replaceAll(MARK);
    }

    /** Changes a document in place, and returns it. */
    JsonNode redact(JsonNode node) {
        if (node instanceof ObjectNode object) {
            for (String name : List.copyOf(object.propertyNames())) {
                object.set(name, FIELDS.contains(name) ? StringNode.valueOf(MARK) : redact(object.get(name)));
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, redact(array.get(i)));
            }
        }
        return node.isString() ? StringNode.valueOf(redact(node.asString())) : node;
    }

    @Override
    public String toString() {
        return "SecretRedactor[redacted]";
    }
}
