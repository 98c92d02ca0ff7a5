package dev.covey.importer;

import dev.covey.importer.panel.ImportNote;
import dev.covey.importer.panel.PanelUser;
import dev.covey.model.DisplayNames;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.VpnAccount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates a panel's users into bodies of the users' action {@code import}, and notes what does not fit. */
final class UserTranslator {
    private static final int MAX_NOTE = 4000;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\n\\r\\t]]");

    /** The API takes no later date. Bots that send milliseconds for seconds produce them. */
    private static final Instant NEVER = Instant.parse("9999-01-01T00:00:00Z");

    private final String panel;
    private final Map<String, InboundImport.Target> targets;
    private final RouteImport routes;
    private final Set<String> resellers;
    private final Set<List<String>> logins = new HashSet<>();

    UserTranslator(String panel, Map<String, InboundImport.Target> targets, RouteImport routes, Set<String> resellers) {
        this.panel = panel;
        this.targets = targets;
        this.routes = routes;
        this.resellers = resellers;
    }

    ObjectNode body(PanelUser user, Set<ImportNote> notes) {
        ObjectNode body = Json.object()
                .put("panel", panel)
                .put("id", user.id())
                .put("upBytes", Math.max(0, user.traffic().upBytes()))
                .put("downBytes", Math.max(0, user.traffic().downBytes()));
        body.set("settings", settings(user, notes));
        body.set("secrets", secrets(user, notes));
        ObjectNode link = body.putObject("link");
        // Signed tokens hold only such names.
        Optional.of(user.name())
                .filter(name -> DisplayNames.sanitized(name).equals(name))
                .ifPresent(name -> link.put("name", name));
        Optional.of(user.link().token()).filter(token -> !token.isEmpty()).ifPresent(token -> link.put("token", token));
        Optional.of(user.link().number()).filter(number -> number > 0).ifPresent(number -> link.put("number", number));
        user.link().notBefore().ifPresent(time -> link.put("notBefore", time.toString()));
        user.devices()
                .known()
                .forEach(device -> body.withArrayProperty("devices").add(Json.tree(device)));
        return body;
    }

    /** Always has the same fields, so that the master sees when the panel has cleared one. */
    private ObjectNode settings(PanelUser user, Set<ImportNote> notes) {
        String note = DisplayNames.abbreviated(CONTROL.matcher(user.note()).replaceAll(" "), MAX_NOTE);
        if (!note.equals(user.note())) {
            notes.add(ImportNote.changed("The note loses its control characters, and all beyond 4,000 characters."));
        }
        if (!user.owner().isEmpty() && !resellers.contains(user.owner())) {
            notes.add(
                    ImportNote.dropped("The user has no owner, because the owner's name is not free for a reseller."));
        }
        PanelUser.Traffic traffic = user.traffic();
        PanelUser.Term term = user.term();
        if (term.holdSeconds() > UserSettings.MAX_SECONDS) {
            notes.add(ImportNote.changed("The duration after the first use is cut to the longest that Covey allows."));
        }
        boolean anchored = traffic.reset().endsWith("d") || traffic.reset().equals("anniversary");
        return Json.object()
                .put("enabled", user.enabled())
                .put("note", note)
                .put(
                        "telegramId",
                        user.telegramId() > UserSettings.MAX_TELEGRAM_ID ? null : positive(user.telegramId()))
                .put("dataLimitBytes", Math.max(0, traffic.limitBytes()))
                .put("expiresAt", text(term.expiresAt()))
                .put("holdSeconds", positive(Math.min(term.holdSeconds(), UserSettings.MAX_SECONDS)))
                .put("holdUntil", text(term.holdUntil().filter(_ -> term.holdSeconds() > 0)))
                .put("reset", traffic.reset().isEmpty() ? null : traffic.reset())
                .put("resetAnchor", text(traffic.resetAnchor().filter(_ -> anchored)))
                .put("owner", resellers.contains(user.owner()) ? user.owner() : null)
                .put("deviceLimit", positive(Math.min(user.devices().limit(), UserSettings.MAX_DEVICES)))
                .put("addressLimit", positive(Math.min(user.devices().addressLimit(), UserSettings.MAX_DEVICES)))
                .set("routes", ImportClient.array(routesOf(user, notes)));
    }

    private List<String> routesOf(PanelUser user, Set<ImportNote> notes) {
        List<InboundImport.Target> allowed = user.secrets().stream()
                .flatMap(secret -> Stream.ofNullable(targets.get(secret.inbound())))
                .toList();
        if (user.secrets().isEmpty()) {
            notes.add(ImportNote.changed("The user may use no inbound, and gets an empty route."));
        } else if (allowed.stream().noneMatch(InboundImport.Target::isServed)) {
            notes.add(ImportNote.dropped(
                    "None of the user's inbounds comes over, so the user needs another to connect."));
        }
        if (routes.opensAllRoutes() && !allowed.isEmpty() && allowed.containsAll(targets.values())) {
            return List.of();
        }
        return allowed.isEmpty()
                ? List.of(routes.empty())
                : allowed.stream().map(InboundImport.Target::route).distinct().toList();
    }

    /** Lists a secret once, with all routes on which it is valid. */
    private ArrayNode secrets(PanelUser user, Set<ImportNote> notes) {
        Map<ObjectNode, List<String>> routesBySecret = new LinkedHashMap<>();
        for (PanelUser.Secret secret : user.secrets()) {
            InboundImport.Target target = targets.get(secret.inbound());
            String flow = secret.vision() ? VpnAccount.VISION : "";
            if (target == null) {
                notes.add(ImportNote.dropped("One of the user's inbounds cannot come."));
            } else if (!target.stack().accepts(new VpnAccount(secret.value(), flow, secret.method()))) {
                notes.add(ImportNote.dropped(
                        "A secret is not valid for its inbound. The app gets a new one at its next refresh."));
            } else if (!logins.add(List.of(secret.inbound(), secret.value()))) {
                notes.add(ImportNote.dropped(
                        "An earlier user has the same secret, and is counted for it until this user's app refreshes."));
            } else {
                ObjectNode fields = Json.object()
                        .put("protocol", EnumNames.of(target.stack().protocol()))
                        .put("secret", secret.value())
                        .put("flow", flow)
                        .put("method", secret.method());
                routesBySecret.computeIfAbsent(fields, _ -> new ArrayList<>()).add(target.route());
            }
        }
        ArrayNode secrets = Json.object().arrayNode();
        routesBySecret.forEach(
                (fields, valid) -> secrets.add(fields.deepCopy().set("routes", ImportClient.array(valid))));
        return secrets;
    }

    private static @Nullable String text(Optional<Instant> time) {
        return time.filter(NEVER::isAfter)
                .map(at -> at.isBefore(Instant.EPOCH) ? Instant.EPOCH : at)
                .map(Instant::toString)
                .orElse(null);
    }

    private static @Nullable Long positive(long number) {
        return number > 0 ? number : null;
    }
}
