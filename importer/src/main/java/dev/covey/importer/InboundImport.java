package dev.covey.importer;

import static dev.covey.importer.ImportClient.ID_LABEL;
import static dev.covey.importer.ImportClient.PANEL_LABEL;
import static dev.covey.importer.ImportClient.VERSION_LABEL;
import static dev.covey.importer.ImportClient.digest;
import static dev.covey.importer.ImportClient.label;
import static dev.covey.importer.ImportClient.name;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelFiles;
import dev.covey.importer.panel.PanelInbound;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport.ImportOutcome;
import dev.covey.model.vpn.ProtocolStack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates a panel's inbounds on workers, and updates those that the panel has changed since the last import. */
final class InboundImport {
    final List<ImportEntry> entries = new ArrayList<>();
    final List<ImportNote> notes = new ArrayList<>();
    final List<JsonNode> nodes;
    final List<JsonNode> workers;

    private final ImportClient client;
    private final ImportOptions options;
    private final FreeNames names = new FreeNames();
    private final List<JsonNode> imported;
    private final Map<String, JsonNode> statedWorkers = new TreeMap<>();
    private final HostPlacement placement;
    private final List<ImportClient.Write> creations = new ArrayList<>();
    private final List<ImportClient.Write> updates = new ArrayList<>();

    /** Where the users of one of the panel's inbounds go, with an entry for each worker that is to run it. */
    record Target(String route, ProtocolStack stack, List<ImportEntry> copies) {
        boolean isServed() {
            return copies.stream().anyMatch(copy -> copy.existed || copy.outcome == ImportOutcome.NEW);
        }
    }

    /** Reads the cluster and chooses the workers; writes nothing. */
    InboundImport(
            ImportClient client,
            ImportOptions options,
            List<PanelInbound> inbounds,
            Function<String, List<String>> resolver) {
        this.client = client;
        this.options = options;
        List<JsonNode> all = client.list("inbounds");
        all.forEach(inbound -> names.reserve(name(inbound)));
        imported = all.stream()
                .filter(inbound -> label(inbound, PANEL_LABEL).equals(options.name()))
                .toList();
        nodes = client.list("nodes");
        workers = chooseWorkers();
        placement = new HostPlacement(
                inbounds,
                Stream.concat(workers.stream(), nodesOf(imported).stream())
                        .distinct()
                        .toList(),
                statedWorkers,
                imported,
                resolver);
    }

    private List<JsonNode> chooseWorkers() {
        List<JsonNode> able = nodes.stream()
                .filter(node -> has(node, "roles", "worker") && has(node, "purposes", "vpn"))
                .toList();
        String choices = able.stream()
                .limit(10)
                .map(ImportClient::name)
                .collect(Collectors.joining(", ", "one of the VPN workers (", ")"));
        if (!options.nodes().isEmpty()) {
            return options.nodes().stream()
                    .map(wanted -> worker(wanted, able, choices))
                    .distinct()
                    .toList();
        }
        FieldChecks.require(!imported.isEmpty() || able.size() == 1, "node", "is required: name " + choices + ".");
        return imported.isEmpty() ? able : nodesOf(imported);
    }

    /** Reads {@code NODE} or {@code NODE=ADDRESS}. */
    private JsonNode worker(String text, List<JsonNode> able, String choices) {
        Function<String, Optional<JsonNode>> find = wanted -> able.stream()
                .filter(node -> name(node).equals(wanted)
                        || node.path("id").asString("").equals(wanted))
                .findFirst();
        return find.apply(text).orElseGet(() -> {
            int split = text.lastIndexOf('=');
            JsonNode worker = find.apply(text.substring(0, Math.max(0, split)))
                    .orElseThrow(() -> new ProblemException(new Problem.Invalid("node", choices, text)));
            statedWorkers.put(text.substring(split + 1).toLowerCase(Locale.ROOT), worker);
            return worker;
        });
    }

    static boolean has(JsonNode node, String field, String value) {
        return node.path(field).valueStream().anyMatch(each -> each.asString("").equals(value));
    }

    static String address(JsonNode node) {
        return node.path("publicAddress").asString("");
    }

    private List<JsonNode> nodesOf(List<JsonNode> inbounds) {
        return nodes.stream().filter(node -> on(node, inbounds).isPresent()).toList();
    }

    private static Optional<JsonNode> on(JsonNode node, List<JsonNode> inbounds) {
        return inbounds.stream()
                .filter(inbound -> inbound.path("node").equals(node.path("id")))
                .findFirst();
    }

    /**
     * Returns the targets by {@link PanelInbound#id}. An inbound that the cluster refuses has one too, so that its
     * users are ready when a later import creates it.
     */
    Map<String, Target> run(List<PanelInbound> inbounds, PanelFiles files, RouteImport routes, boolean enabled) {
        Map<String, Target> targets = new HashMap<>();
        for (PanelInbound inbound : inbounds) {
            var translator = new InboundTranslator(inbound, files);
            Optional<String> obstacle = translator
                    .obstacle()
                    .or(() -> translator
                            .privateTarget()
                            .filter(_ -> !options.inbounds().contains(inbound.name())
                                    && copiesOf(routes.idOf(inbound)).isEmpty())
                            .map(
                                    "It would pass strangers on to %s, which is not on the internet. If that is your web server, choose this inbound explicitly (--inbound)."
                                            ::formatted));
            if (obstacle.isPresent()) {
                skip(inbound, translator, obstacle.get());
            } else if (staysDeleted(inbound, routes)) {
                skip(
                        inbound,
                        translator,
                        "It was deleted in Covey, and stays deleted unless you choose it explicitly (--inbound).");
                targets.put(inbound.id(), new Target(routes.of(inbound), translator.stack(), List.of()));
            } else {
                String route = routes.of(inbound);
                // A plan has not created the route.
                List<ImportEntry> copies = place(
                        inbound,
                        routes.idOf(inbound),
                        translator,
                        Json.object().put("route", client.plan() ? "" : route).put("enabled", enabled));
                entries.addAll(copies);
                targets.put(inbound.id(), new Target(route, translator.stack(), copies));
            }
        }
        List<String> current = inbounds.stream().map(routes::idOf).toList();
        imported.stream()
                .filter(inbound -> !current.contains(label(inbound, ID_LABEL)))
                .forEach(inbound -> notes.add(ImportNote.changed(
                        "The panel no longer has the inbound '%s'. You can delete it.".formatted(name(inbound)))));
        client.bulk("inbounds", "update", updates.stream());
        client.bulk("inbounds", "create", creations.stream());
        targets.values().stream().filter(Target::isServed).forEach(target -> routes.markFilled(target.route()));
        return targets;
    }

    private void skip(PanelInbound inbound, InboundTranslator translator, String why) {
        entries.add(new ImportEntry(
                inbound.name(), translator.summary(), ImportOutcome.SKIPPED, List.of(ImportNote.dropped(why))));
    }

    private boolean staysDeleted(PanelInbound inbound, RouteImport routes) {
        return routes.wasFilled(routes.of(inbound))
                && copiesOf(routes.idOf(inbound)).isEmpty()
                && !options.inbounds().contains(inbound.name());
    }

    private List<JsonNode> copiesOf(String id) {
        return imported.stream()
                .filter(each -> label(each, ID_LABEL).equals(id))
                .toList();
    }

    private List<ImportEntry> place(
            PanelInbound inbound, String id, InboundTranslator translator, ObjectNode atCreation) {
        List<JsonNode> copies = copiesOf(id);
        List<ImportEntry> placed = new ArrayList<>();
        boolean wanted = (copies.isEmpty() || !options.nodes().isEmpty())
                && (options.inbounds().isEmpty() || options.inbounds().contains(inbound.name()));
        List<JsonNode> places = nodes.stream()
                .filter(node -> on(node, copies).isPresent() || (wanted && workers.contains(node)))
                .toList();
        for (JsonNode worker : places) {
            List<ImportNote> own = new ArrayList<>();
            List<HostPlacement.Placed> hosts = placement.on(worker, inbound, places);
            hosts.forEach(host -> note(host, worker));
            ObjectNode body = translator.settings(address(worker), hosts, own);
            // A new host moves the later hosts of all inbounds, which must not undo edits of those in Covey.
            String settings = digest(withoutPositions(body));
            String version = settings + "-" + digest(body);
            body.putObject("labels")
                    .put(PANEL_LABEL, options.name())
                    .put(ID_LABEL, id)
                    .put(HostPlacement.LABEL, HostPlacement.label(hosts))
                    .put(VERSION_LABEL, version);
            Optional<JsonNode> old = on(worker, copies);
            var entry = new ImportEntry(
                    old.map(ImportClient::name).orElseGet(() -> names.claim(inbound.name(), name(worker))),
                    translator.summary() + " on " + name(worker),
                    old.isEmpty() ? ImportOutcome.NEW : ImportOutcome.UPDATED,
                    own);
            placed.add(entry);
            if (old.isEmpty()) {
                creations.add(new ImportClient.Write(
                        entry.name, body.put("node", name(worker)).setAll(atCreation), entry::record));
            } else if (label(old.get(), VERSION_LABEL).equals(version)) {
                entry.outcome = ImportOutcome.UNCHANGED;
            } else {
                if (label(old.get(), VERSION_LABEL).startsWith(settings + "-")) {
                    retainPositions(body, old.get());
                }
                List<String> same = body.propertyNames().stream()
                        .filter(field -> body.path(field).equals(old.get().path(field)))
                        .toList();
                updates.add(new ImportClient.Write(entry.name, body.without(same), entry::record));
            }
        }
        return placed;
    }

    private static ObjectNode withoutPositions(ObjectNode body) {
        return body.deepCopy().put("position", 0).set("advertise", ImportClient.array(addressesWithoutPositions(body)));
    }

    private static List<String> addressesWithoutPositions(JsonNode inbound) {
        return inbound.path("advertise")
                .valueStream()
                .map(address -> address.asString("").replaceAll("[?&]position=[0-9]+", ""))
                .toList();
    }

    private static void retainPositions(ObjectNode body, JsonNode old) {
        body.retain("labels", "position", "advertise");
        if (!addressesWithoutPositions(body).equals(addressesWithoutPositions(old))) {
            body.remove("advertise");
        }
    }

    private void note(HostPlacement.Placed placed, JsonNode worker) {
        String address = placed.host().address();
        if (!address.isEmpty() && !address.equalsIgnoreCase(address(worker))) {
            String sentence = switch (placed.lead()) {
                case HERE -> "Server lines name %1$s, which must lead to the worker '%2$s'.";
                case UNKNOWN ->
                    "Nothing shows that %1$s leads to the worker '%2$s', but its new server lines work only there. Cached lines work on any worker. You can choose another worker (--node NODE=%1$s).";
                case ELSEWHERE ->
                    "%1$s is another worker, so the new server lines of '%2$s' name that worker's own address.";
            };
            notes.add(ImportNote.changed(sentence.formatted(address, name(worker))));
        }
    }
}
