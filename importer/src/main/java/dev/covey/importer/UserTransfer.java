package dev.covey.importer;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelUser;
import dev.covey.model.DisplayNames;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ImportReport.ImportOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates and updates a panel's users and their owners, and disables the users whom the panel has deleted since. */
final class UserTransfer {
    private static final String ADMINS = "/v1/admins";

    /** Marks the users whom an import has disabled, so that it does so once, and can undo it. */
    private static final String DELETED_LABEL = "panel-deleted";

    final List<ImportEntry> entries = new ArrayList<>();
    final List<ImportNote> notes = new ArrayList<>();

    private final ImportClient client;
    private final String panel;
    private final FreeNames names = new FreeNames();
    private final Map<String, String> namesById = new TreeMap<>();
    private final Set<String> markedIds = new HashSet<>();
    private long othersWithAllRoutes;

    /** Reads the cluster's users; writes nothing. */
    UserTransfer(ImportClient client, String panel) {
        this.client = client;
        this.panel = panel;
        client.forEachUser(this::remember);
    }

    private void remember(JsonNode user) {
        names.reserve(ImportClient.name(user));
        if (user.at("/imported/panel").asString("").equals(panel)) {
            String id = user.at("/imported/id").asString("");
            namesById.put(id, ImportClient.name(user));
            if (user.path("labels").has(DELETED_LABEL)) {
                markedIds.add(id);
            }
        } else if (user.path("routes").isEmpty()) {
            othersWithAllRoutes++;
        }
    }

    void run(List<PanelUser> users, Map<String, InboundImport.Target> targets, RouteImport routes) {
        if (othersWithAllRoutes > 0 && !targets.isEmpty()) {
            notes.add(
                    ImportNote.changed(
                            PluralForms.count(
                                            othersWithAllRoutes,
                                            "user of this cluster may",
                                            "users of this cluster may")
                                    + " use all routes, and so also the imported servers. To prevent that, name their routes."));
        }
        var translator = new UserTranslator(panel, targets, routes, resellers(users));
        client.bulk("users", "import", users.stream().flatMap(user -> write(user, translator).stream()));
        List<ImportClient.Write> marks = new ArrayList<>();
        for (PanelUser user : users) {
            String name = namesById.remove(user.id());
            if (name != null && markedIds.contains(user.id())) {
                marks.add(new ImportClient.Write(name, mark(user.enabled(), null), _ -> {}));
            }
        }
        namesById.keySet().removeAll(markedIds);
        for (String name : namesById.values()) {
            var entry = new ImportEntry(
                    name,
                    "",
                    ImportOutcome.UPDATED,
                    List.of(ImportNote.changed("Disabled, because the panel no longer has the user.")));
            entries.add(entry);
            marks.add(new ImportClient.Write(name, mark(false, "true"), entry::record));
        }
        client.bulk("users", "update", marks.stream());
    }

    private static ObjectNode mark(boolean enabled, @Nullable String label) {
        return Json.object().put("enabled", enabled).set("labels", Json.object().put(DELETED_LABEL, label));
    }

    private Optional<ImportClient.Write> write(PanelUser user, UserTranslator translator) {
        String known = namesById.get(user.id());
        String name = known == null ? names.claim(user.name(), panel) : known;
        boolean renamed = !name.equals(user.name());
        var entry = new ImportEntry(
                name,
                renamed ? user.name() : "",
                known == null ? ImportOutcome.NEW : ImportOutcome.UPDATED,
                user.notes());
        entries.add(entry);
        if (renamed && known == null) {
            entry.notes.add(
                    ImportNote.changed(
                            "The name is taken or not allowed in Covey, so the user gets another. Subscription URLs are not affected."));
        }
        ObjectNode body = translator.body(user, entry.notes);
        // A dry run cannot refer to the panel, a route or an owner that the plan has not created.
        if (client.plan() && namesById.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ImportClient.Write(name, body, result -> {
            if (!client.plan() || !result.at("/problem/code").asString("").equals("not_found")) {
                entry.record(result);
            }
        }));
    }

    /** Creates the missing resellers, and drops the passwords that the master generates for them. */
    private Set<String> resellers(List<PanelUser> users) {
        Set<String> owners = users.stream()
                .map(PanelUser::owner)
                .distinct()
                .filter(owner -> DisplayNames.sanitized(owner).equals(owner))
                .collect(Collectors.toCollection(TreeSet::new));
        if (owners.isEmpty()) {
            return owners;
        }
        Map<String, String> roles = new HashMap<>();
        client.api()
                .list(ADMINS)
                .path("items")
                .forEach(admin ->
                        roles.put(ImportClient.name(admin), admin.path("role").asString("")));
        owners.removeIf(owner -> !roles.getOrDefault(owner, "reseller").equals("reseller"));
        for (String owner : owners) {
            if (!roles.containsKey(owner)) {
                client.create(ADMINS, Json.object().put("name", owner).put("role", "reseller"));
                notes.add(ImportNote.changed(
                        "'%s' becomes a reseller without a quota, who can log in once you reset the password."
                                .formatted(owner)));
            }
        }
        return owners;
    }
}
