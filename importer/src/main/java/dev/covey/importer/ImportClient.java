package dev.covey.importer;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The API calls of an import. In a plan, every write is a dry run. For one thread.
 *
 * @param claim must still hold before each write
 */
record ImportClient(ApiClient api, boolean plan, Optional<ImportClaim> claim) {
    static final String SELF = ApiClient.CLUSTERS + "/self";

    /** The label that names the panel of a route or an inbound. */
    static final String PANEL_LABEL = "panel";

    /** The label with a digest of what the resource is in the panel. */
    static final String ID_LABEL = "panel-id";

    /** The label with a digest of the panel's settings at the last import. While it holds, edits in Covey stay. */
    static final String VERSION_LABEL = "panel-version";

    /** A bulk request may have 3 MiB and 10,000 items. */
    private static final int MAX_REQUEST_BYTES = 2 << 20;

    private static final int MAX_ITEMS = 5000;
    private static final int MAX_FAILED_REQUESTS = 3;

    /** One item of a bulk request. */
    record Write(String name, ObjectNode body, Consumer<JsonNode> onResult) {
        ObjectNode item() {
            return Json.object().put("name", name).set("body", body);
        }
    }

    ImportClient(ApiClient api, boolean plan) {
        this(api, plan, Optional.empty());
    }

    /** Returns a client that writes only while the claim holds. A plan has none. */
    ImportClient holding(ImportClaim held) {
        return new ImportClient(api, plan, Optional.of(held).filter(_ -> !plan));
    }

    private ApiClient writer() {
        claim.ifPresent(held -> held.require(api));
        return api;
    }

    static String digest(Object value) {
        return Sha256Digests.hex(Json.text(value)).substring(0, 16);
    }

    static String label(JsonNode resource, String key) {
        return resource.path("labels").path(key).asString("");
    }

    static String name(JsonNode resource) {
        return resource.path("name").asString("");
    }

    static ArrayNode array(Collection<String> values) {
        ArrayNode array = Json.object().arrayNode();
        values.forEach(array::add);
        return array;
    }

    static String path(String plural, String name) {
        return SELF + "/" + plural + "/" + ApiClient.encodeSegment(name);
    }

    List<JsonNode> list(String plural) {
        return api.list(SELF + "/" + plural).path("items").valueStream().toList();
    }

    void forEachUser(Consumer<JsonNode> action) {
        var _ = api.forEach(SELF + "/users", action);
    }

    void create(String path, ObjectNode body) {
        writer().post(path + "?plan=" + plan, body);
    }

    void update(String path, ObjectNode body) {
        writer().patch(path + "?plan=" + plan, body);
    }

    /** Sends any number of writes, and hands each its result. */
    void bulk(String plural, String action, Stream<Write> writes) {
        // The panel has chosen the masquerade sites, and the server entries that apps have cached need those sites,
        // even if a site fails Covey's check. An update breaks only the entries that the panel itself has broken.
        String path = "%s/%s:bulk?plan=%s%s"
                .formatted(SELF, plural, plan, plural.equals("inbounds") ? "&force=true&destroyData=true" : "");
        for (var rest = writes.iterator(); rest.hasNext(); ) {
            List<Write> batch = new ArrayList<>();
            for (int bytes = 0; rest.hasNext() && bytes < MAX_REQUEST_BYTES && batch.size() < MAX_ITEMS; ) {
                batch.add(rest.next());
                bytes += Json.bytes(batch.getLast().item()).length;
            }
            sendAll(path, action, batch);
        }
    }

    private void sendAll(String path, String action, List<Write> batch) {
        List<Write> open = batch;
        for (int failed = 0; !open.isEmpty(); ) {
            List<Write> left = send(path, action, open);
            failed += left.size() == open.size() ? 1 : 0;
            if (failed == MAX_FAILED_REQUESTS) {
                throw new CliException(
                        ExitCode.UNKNOWN, "The cluster stopped taking writes, so the import is incomplete. Repeat it.");
            }
            open = left;
        }
    }

    /** Returns the writes to send again. None of an import's writes has an effect twice. */
    private List<Write> send(String path, String action, List<Write> writes) {
        ObjectNode request = Json.object().put("action", action);
        request.putArray("items").addAll(writes.stream().map(Write::item).toList());
        JsonNode results = writer().post(path, request).json().path("items");
        List<Write> again = new ArrayList<>();
        for (int i = 0; i < writes.size(); i++) {
            JsonNode result = results.path(i);
            String outcome = result.path("outcome").asString("");
            if (outcome.equals("skipped")
                    || outcome.equals("unknown")
                    || result.at("/problem/code").asString("").matches("unavailable|too_many_changes")) {
                again.add(writes.get(i));
            } else {
                writes.get(i).onResult().accept(result);
            }
        }
        return again;
    }
}
