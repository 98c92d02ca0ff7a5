package dev.covey.cli.output;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import tools.jackson.databind.JsonNode;

/** Renders JSON as block-style YAML. Only commands that print YAML load this class and its library. */
public final class YamlWriter {

    /** Text that YAML 1.1 and 1.2 both read as a string without quotes. */
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z_/][A-Za-z0-9_./@-]*");

    /** Lines that can be written as they are. */
    private static final Pattern BLOCK = Pattern.compile("[!-~][ -~\n]*");

    private YamlWriter() {}

    /** Returns the lines of one document in which every string value is quoted. */
    static List<String> lines(JsonNode json) {
        return lines(node(json, true));
    }

    /** Returns the lines of one document for people to edit, in which simple words have no quotes. */
    public static List<String> plainLines(JsonNode json) {
        return lines(node(json, false));
    }

    private static List<String> lines(Node root) {
        DumpSettings settings = DumpSettings.builder()
                .setIndicatorIndent(2)
                .setIndentWithIndicator(true)
                .setSplitLines(false)
                .build();
        return new Present(settings)
                .emitToString(new Serialize(settings).serializeOne(root).iterator())
                .lines()
                .toList();
    }

    private static Node node(JsonNode json, boolean quoted) {
        if (json.isObject()) {
            List<NodeTuple> entries = json.propertyStream()
                    .map(entry -> new NodeTuple(string(entry.getKey(), false), node(entry.getValue(), quoted)))
                    .toList();
            return new MappingNode(Tag.MAP, entries, FlowStyle.BLOCK);
        }
        if (json.isArray()) {
            return new SequenceNode(
                    Tag.SEQ, json.valueStream().map(item -> node(item, quoted)).toList(), FlowStyle.BLOCK);
        }
        if (json.isString()) {
            return string(json.asString(), quoted);
        }
        if (json.isNumber()) {
            return json.isIntegralNumber()
                    ? literal(Tag.INT, json.toString())
                    : literal(Tag.FLOAT, decimal(json.decimalValue()));
        }
        return json.isBoolean() ? literal(Tag.BOOL, json.toString()) : literal(Tag.NULL, "null");
    }

    /** Without an exponent, which YAML 1.1 and 1.2 write differently. */
    private static String decimal(BigDecimal number) {
        return number.setScale(Math.max(1, number.scale()), RoundingMode.UNNECESSARY)
                .toPlainString();
    }

    private static Node literal(Tag tag, String text) {
        return new ScalarNode(tag, text, ScalarStyle.PLAIN);
    }

    private static Node string(String text, boolean quoted) {
        if (!quoted
                && text.endsWith("\n")
                && !text.endsWith("\n\n")
                && BLOCK.matcher(text).matches()) {
            return new ScalarNode(Tag.STR, text, ScalarStyle.LITERAL);
        }
        boolean plain = !quoted && PLAIN.matcher(text).matches();
        return new ScalarNode(Tag.STR, text, plain ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
    }
}
