package dev.covey.master.vpn.limits;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.PlanSpec;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Copies a plan's settings into its users, so that nothing else needs to know about plans. */
public final class PlanTerms {

    private static final String EXPIRY = "expiresAt";
    private static final String HOLD = "holdSeconds";

    /** The settings that a plan and a user have under the same name. */
    private static final List<String> SHARED =
            List.of("dataLimitBytes", "reset", "routes", "deviceLimit", "addressLimit", "speedLimitMbps");

    private PlanTerms() {}

    /**
     * Completes a write to a user. A new plan supplies the settings that the request does not name.
     *
     * @param given the fields that the request names
     */
    public static UserSpec complete(UserSpec requested, Collection<String> given, ResourceChange change) {
        CommandContext context = change.context();
        Optional<UserSpec> old =
                context.resources().get(VpnKinds.USER, change.key().id()).map(Resource::spec);
        UserSettings settings = old.map(was -> holdOrExpiry(was.settings(), requested.settings(), given))
                .orElse(requested.settings());
        if (settings.plan().equals(old.flatMap(was -> was.settings().plan()))) {
            return requested.withSettings(settings);
        }
        Optional<PlanSpec> plan = planOf(settings, context.resources());
        if (plan.isPresent()) {
            settings = copy(plan.get(), settings, Predicate.not(given::contains));
            if (plan.get().durationSeconds() > 0 && !given.contains(EXPIRY) && !given.contains(HOLD)) {
                settings = withDuration(plan.get(), settings, context.now());
            }
        }
        return requested.withSettings(settings).withPlanTerms(plan);
    }

    /**
     * Returns the user with the changes that their plan has had since it was copied. This is a three-way merge: a
     * setting that differs from the old terms is the user's own, and stays.
     */
    static UserSpec follow(UserSpec user, Resources resources) {
        Optional<PlanSpec> plan = planOf(user.settings(), resources);
        if (plan.isEmpty() || plan.equals(user.planTerms())) {
            return user;
        }
        PlanSpec was = user.planTerms().orElse(plan.get());
        JsonNode base = Json.tree(was);
        JsonNode own = Json.tree(user.settings());
        UserSettings settings =
                copy(plan.get(), user.settings(), field -> own.path(field).equals(base.path(field)));
        if (settings.startsOnFirstUse() && settings.holdSeconds().equals(Optional.of(was.durationSeconds()))) {
            settings = settings.withHold(plan.get().durationSeconds());
        }
        return user.withSettings(settings).withPlanTerms(plan);
    }

    /** Returns the names of the plan and of the settings that a plan decides, as far as a write changes them. */
    static List<String> changedTerms(Optional<UserSettings> before, UserSettings after) {
        JsonNode old = before.<JsonNode>map(Json::tree).orElseGet(Json::object);
        JsonNode now = Json.tree(after);
        return Stream.concat(Stream.of("plan", EXPIRY, HOLD), SHARED.stream())
                .filter(field -> before.isEmpty() || !old.path(field).equals(now.path(field)))
                .toList();
    }

    /** Returns the names of the settings that depart from a plan. An account may be renewed once in advance. */
    static List<String> exceededTerms(PlanSpec plan, UserSettings settings, Instant now) {
        JsonNode terms = Json.tree(plan);
        JsonNode own = Json.tree(settings);
        List<String> fields = new ArrayList<>(SHARED);
        fields.removeIf(field -> own.path(field).equals(terms.path(field)));
        long longest = 2 * plan.durationSeconds();
        boolean fits = settings.startsOnFirstUse()
                ? settings.holdSeconds().orElseThrow() <= longest
                : settings.expiresAt()
                        .filter(end -> !end.isAfter(now.plusSeconds(longest)))
                        .isPresent();
        if (longest > 0 && !fits) {
            fields.addAll(List.of(EXPIRY, HOLD));
        }
        return fields;
    }

    private static Optional<PlanSpec> planOf(UserSettings settings, Resources resources) {
        return settings.plan().flatMap(id -> resources.get(VpnKinds.PLAN, id)).map(Resource::spec);
    }

    /** A new hold replaces the expiry date, and lifting the date does not bring back a hold that has ended. */
    private static UserSettings holdOrExpiry(UserSettings was, UserSettings now, Collection<String> given) {
        if (!given.contains(EXPIRY)
                && now.holdSeconds().isPresent()
                && !now.holdSeconds().equals(was.holdSeconds())) {
            return now.withExpiry(Optional.empty());
        }
        return !given.contains(HOLD) && now.startsOnFirstUse() && !was.startsOnFirstUse() ? now.withHold(0) : now;
    }

    /** Never takes away time that the user has left. */
    private static UserSettings withDuration(PlanSpec plan, UserSettings settings, Instant now) {
        Optional<Instant> running = settings.expiresAt().filter(now::isBefore);
        if (plan.onHold() && running.isEmpty()) {
            return settings.withExpiry(Optional.empty()).withHold(plan.durationSeconds());
        }
        Instant end = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(plan.durationSeconds());
        return settings.withHold(0)
                .withExpiry(Optional.of(running.filter(end::isBefore).orElse(end)));
    }

    private static UserSettings copy(PlanSpec plan, UserSettings settings, Predicate<String> wanted) {
        JsonNode terms = Json.tree(plan);
        ObjectNode merged = Json.tree(settings);
        SHARED.stream().filter(wanted).forEach(field -> merged.set(field, terms.get(field)));
        return Json.read(merged, UserSettings.class);
    }
}
