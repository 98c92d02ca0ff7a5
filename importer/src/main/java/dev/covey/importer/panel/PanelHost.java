package dev.covey.importer.panel;

import dev.covey.importer.database.SourceRow;
import dev.covey.model.json.Json;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One server entry that a panel hands out for an inbound.
 *
 * @param address empty for the panel's own machine
 * @param name with the panel's placeholders
 * @param rank the panel lists its entries in ascending order of this; the addresses of one entry have the same
 * @param settings what overrides the inbound's settings, under the panel's names
 */
public record PanelHost(String address, String name, long rank, JsonNode settings) {
    private static final Pattern NO_SETTING =
            Pattern.compile("(|.*_)id|uuid|config_profile_.*|inbound_tag|remark|address"
                    + "|priority|view_position|sort_order|status|tags?|(created|updated)_at");

    /**
     * Reads a row of the table {@code hosts}, which all four panels have, as one host for each address.
     *
     * @param place the place of its inbound, by which Marzban and 3x-ui sort first
     */
    static Stream<PanelHost> of(SourceRow row, String name, int place) {
        if (row.flag("is_disabled") || row.flag("is_hidden")) {
            return Stream.empty();
        }
        ObjectNode settings = Json.object();
        for (String column : row.columns()) {
            if (!NO_SETTING.matcher(column).matches()) {
                String text = row.text(column);
                boolean json = text.matches("\\{}|\\[]")
                        || (text.startsWith("{") && column.matches(".*_(settings|params|mask)"));
                settings.set(column, json ? row.json(column) : settings.stringNode(text));
            }
        }
        boolean ordered = row.columns().contains("priority") || row.columns().contains("view_position");
        long rank = rank(
                        ordered ? 0 : place,
                        row.number("priority") + row.number("view_position") + row.number("sort_order"))
                + row.number("id");
        return choices(row.text("address"))
                .map(address -> new PanelHost(address.toLowerCase(Locale.ROOT), name, rank, settings));
    }

    /** Returns the TLS server name that apps ask for; empty for the inbound's. */
    public String serverName() {
        var all = new SourceSettings(settings);
        return all.take("override_sni_from_address").isEmpty()
                ? choices(all.take("sni")).findFirst().orElse("")
                : address;
    }

    /** Returns a rank that sorts by the inbound's place, then by the host's, and leaves room for a row's id. */
    static long rank(int inbound, long host) {
        return ((long) inbound << 48) + (host << 24);
    }

    /** Splits a list. The panel replaces a star by random text, and a variable such as SERVER_IP by its own address. */
    public static Stream<String> choices(String list) {
        return Stream.of(list.split(","))
                .map(each -> each.contains("{") ? "" : each.strip().replace("*", "www"));
    }
}
