package dev.covey.importer;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.SourceSettings;
import dev.covey.model.DisplayNames;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.XhttpSetting;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Translates the settings against blocking of one inbound and its hosts. It notes each value that Covey refuses. */
final class OptionTranslator {
    /** Xray's default, and that of Marzban's template. */
    private static final String USUAL_CONCURRENCY = "8";

    private final ProtocolStack stack;
    private final List<ImportNote> notes;
    private ConnectionOptions options;

    OptionTranslator(ProtocolStack stack, ConnectionOptions start, List<ImportNote> notes) {
        this.stack = stack;
        this.options = start;
        this.notes = notes;
    }

    /** Takes the options out of an inbound's stream settings. */
    ConnectionOptions ofInbound(SourceSettings stream) {
        set(
                "fingerprint",
                stream.take("(tls|reality)Settings\\.(settings\\.)?fingerprint"),
                ConnectionOptions::withFingerprint);
        setAlpn(stream.take("tlsSettings\\.alpn"));
        set(
                "finalmask",
                stream.take("finalmask\\.udp"),
                (old, mask) -> old.withSalamander(
                        Json.readTree(Json.utf8(mask)).at("/settings/password").asString("")));
        String xhttp = "(x|split)httpSettings\\.";
        set("mode", stream.take(xhttp + "mode"), ConnectionOptions::withXhttpMode);
        // If there is an object "extra", Xray ignores the settings beside it.
        Map<String, String> extra = stream.takeAll(xhttp + "extra\\..*");
        (extra.isEmpty() ? stream.takeAll(xhttp + ".*") : extra)
                .forEach((path, value) -> setXhttp(path.replaceFirst(xhttp + "(extra\\.)?", ""), value));
        return options;
    }

    /** Takes the options out of a host's settings. */
    ConnectionOptions ofHost(SourceSettings host) {
        set("fingerprint", host.take("fingerprint"), ConnectionOptions::withFingerprint);
        setAlpn(host.take("alpn"));
        set("mode", host.take("transport_settings\\.xhttp_settings\\.mode"), ConnectionOptions::withXhttpMode);
        String concurrency = host.take("mux_(params|settings\\.xray)\\.concurrency");
        if (!host.take("mux_enable|mux_(params|settings\\.xray)\\.enabled?").isEmpty()) {
            set(
                    "mux",
                    concurrency.matches("[0-9]{1,9}") ? concurrency : USUAL_CONCURRENCY,
                    (old, number) -> old.withMultiplex(Integer.parseInt(number)));
        }
        set("fragment", host.take("fragment_setting"), ConnectionOptions::withFragment);
        List<String> parts = Stream.of("length", "(interval|delay)", "packets")
                .map(part -> host.take("fragment_settings\\.xray\\." + part))
                .toList();
        if (!parts.getFirst().isEmpty()) {
            set("fragment", String.join(",", parts).replace(",,", ",0,"), ConnectionOptions::withFragment);
        }
        host.takeAll("xhttp_extra_params\\..*")
                .forEach((path, value) -> setXhttp(path.substring(path.indexOf('.') + 1), value));
        return options;
    }

    /** Marzban stores a list as the name of a constant, such as {@code h3,h2}. */
    private void setAlpn(String list) {
        set("alpn", list, (old, text) -> old.withAlpn(List.of(text.split("\\s*,\\s*"))));
    }

    private void setXhttp(String name, String value) {
        if (name.equals(XhttpSetting.PADDING)) {
            set(name, value, ConnectionOptions::withXhttpPadding);
        } else if (name.startsWith("downloadSettings.")) {
            var note = ImportNote.dropped(
                    "The setting downloadSettings stays behind: new server lines download from the address to which they upload.");
            if (!notes.contains(note)) {
                notes.add(note);
            }
        } else if (!name.matches("mode|path|host")) {
            set(
                    name,
                    name + "=" + value,
                    (old, setting) -> old.withXhttpExtra(Stream.concat(
                                    old.xhttpExtra().stream().filter(each -> !each.startsWith(name + "=")),
                                    Stream.of(setting))
                            .sorted()
                            .toList()));
        }
    }

    private void set(String name, String value, BiFunction<ConnectionOptions, String, ConnectionOptions> change) {
        if (value.isEmpty()) {
            return;
        }
        try {
            ConnectionOptions changed = change.apply(options, value);
            changed.checkFits(stack);
            options = changed;
        } catch (ProblemException e) {
            notes.add(ImportNote.dropped("The setting %s stays behind: %s"
                    .formatted(DisplayNames.abbreviated(name, 100), e.problem().message())));
        }
    }
}
