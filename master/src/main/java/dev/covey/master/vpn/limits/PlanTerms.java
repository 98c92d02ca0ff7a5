package dev.covey.master.vpn.limits;

import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.PlanSpec;
import dev.covey.model.vpn.UserAllowance;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Derives a user's settings from their plan and their {@link UserAllowance}. The result is stored with the user, so
 * that nothing else needs to know about plans.
 */
public final class PlanTerms {

    private static final String LIMIT = "dataLimitBytes";
    private static final String EXPIRY = "expiresAt";
    private static final String HOLD = "holdSeconds";

    /** The settings that a plan and a user have under the same name. */
    private static final List<String> SHARED =
            List.of(LIMIT, "reset", "routes", "deviceLimit", "addressLimit", "speedLimitMbps");

    private PlanTerms() {}

    /** Returns what a user gets: their overrides, the plan's other settings, and the data that they have bought. */
    static UserSettings derive(UserSettings own, PlanSpec plan, UserAllowance allowance) {
        JsonNode terms = terms(plan, allowance.addedBytes());
        ObjectNode merged = Json.tree(own);
        SHARED.stream()
                .filter(field -> !allowance.overrides().contains(field))
                .forEach(field -> merged.set(field, terms.get(field)));
        return Json.read(merged, UserSettings.class);
    }

    private static JsonNode terms(PlanSpec plan, long addedBytes) {
        return Json.tree(plan).put(LIMIT, UserAllowance.raised(plan.dataLimitBytes(), addedBytes));
    }

    private static Stream<String> differing(PlanSpec plan, long addedBytes, UserSettings settings) {
        JsonNode terms = terms(plan, addedBytes);
        JsonNode own = Json.tree(settings);
        return SHARED.stream()
                .filter(field ->
                        !own.path(field).toString().equals(terms.path(field).toString()));
    }

    /** Returns the settings that a user's plan limits, and that are unlimited for the user. */
    public static List<String> lifted(UserSpec user) {
        UserSettings own = user.settings();
        return user.planTerms().stream()
                .flatMap(plan -> Stream.of(
                        Map.entry(LIMIT, plan.dataLimitBytes() > 0 && own.dataLimitBytes() == 0),
                        Map.entry(
                                EXPIRY,
                                plan.durationSeconds() > 0
                                        && own.expiresAt().isEmpty()
                                        && own.holdSeconds().isEmpty()),
                        Map.entry(
                                "reset", plan.reset().isPresent() && own.reset().isEmpty()),
                        Map.entry(
                                "routes",
                                !plan.routes().isEmpty() && own.routes().isEmpty()),
                        Map.entry(
                                "deviceLimit",
                                plan.deviceLimit().isPresent()
                                        && own.deviceLimit().isEmpty()),
                        Map.entry(
                                "addressLimit",
                                plan.addressLimit().isPresent()
                                        && own.addressLimit().isEmpty()),
                        Map.entry(
                                "speedLimitMbps",
                                plan.speedLimitMbps().isPresent()
                                        && own.speedLimitMbps().isEmpty())))
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns what a user has apart from the plan. */
    public static UserAllowance allowanceOf(UserSpec user) {
        return user.allowance()
                .orElseGet(() -> UserAllowance.NONE.withOverrides(user.planTerms().stream()
                        .flatMap(plan -> differing(plan, 0, user.settings()))
                        .toList()));
    }

    /** Returns a user with an allowance. Until an upgrade is finalized, only its effect on the settings is kept. */
    public static UserSpec withAllowance(UserSpec user, UserAllowance allowance, Resources resources) {
        boolean storable = allowance.topUpBytes() > 0 || FeatureLevel.isKnownToReach(resources.view(), 3);
        return user.withAllowance(
                Optional.of(allowance).filter(_ -> storable && !allowance.equals(UserAllowance.NONE)));
    }

    /** Completes a write to a user. A setting that is null, or that a request with a new plan omits, is the plan's. */
    public static UserSpec complete(UserSpec requested, ObjectNode request, ResourceChange change) {
        Resources resources = change.resources();
        Collection<String> given = request.propertyNames();
        Optional<UserSpec> old = resources.get(VpnKinds.USER, change.key().id()).map(Resource::spec);
        UserSettings settings = old.map(was -> holdOrExpiry(was.settings(), requested.settings(), given))
                .orElse(requested.settings());
        boolean samePlan =
                settings.plan().equals(old.flatMap(was -> was.settings().plan()));
        Optional<PlanSpec> plan = samePlan ? requested.planTerms() : planOf(settings, resources);
        UserAllowance before = old.map(PlanTerms::allowanceOf).orElse(UserAllowance.NONE);
        List<String> changed = changedTerms(old.map(UserSpec::settings), settings);
        List<String> set = SHARED.stream()
                .filter(field -> request.hasNonNull(field) && (!samePlan || changed.contains(field)))
                .toList();
        // A limit that is given as a number is all that the user gets in each period.
        boolean replacesPurchases = changed.contains(LIMIT)
                && plan.map(terms -> set.contains(LIMIT)
                                && differing(terms, before.addedBytes(), settings)
                                        .anyMatch(LIMIT::equals))
                        .orElse(true);
        long added = replacesPurchases ? 0 : before.addedBytes();
        Stream<String> kept = before.overrides().stream()
                .filter(field ->
                        samePlan && !set.contains(field) && !request.path(field).isNull());
        UserAllowance allowance = new UserAllowance(
                Stream.concat(
                                kept,
                                plan.stream()
                                        .flatMap(terms -> differing(terms, added, settings))
                                        .filter(set::contains))
                        .toList(),
                added,
                before.topUpBytes());
        boolean starts = !samePlan && !given.contains(EXPIRY) && !given.contains(HOLD);
        UserSettings next = plan.map(terms -> derive(
                        starts ? withDuration(terms, settings, change.context().now()) : settings, terms, allowance))
                .orElse(settings);
        UserSpec user = requested.withSettings(next).withPlanTerms(plan);
        return old.equals(Optional.of(user)) && allowance.equals(before)
                ? user
                : withAllowance(user, allowance, resources);
    }

    /** Returns the user with the changes that their plan has had since. A hold never gets shorter. */
    static UserSpec follow(UserSpec user, Resources resources) {
        Optional<PlanSpec> plan = planOf(user.settings(), resources);
        if (plan.isEmpty() || plan.equals(user.planTerms())) {
            return user;
        }
        PlanSpec was = user.planTerms().orElse(plan.get());
        UserAllowance allowance = allowanceOf(user.withPlanTerms(Optional.of(was)));
        UserSettings settings = derive(user.settings(), plan.get(), allowance);
        if (settings.startsOnFirstUse() && settings.holdSeconds().equals(Optional.of(was.durationSeconds()))) {
            settings =
                    settings.withHold(Math.max(was.durationSeconds(), plan.get().durationSeconds()));
        }
        return withAllowance(user.withSettings(settings).withPlanTerms(plan), allowance, resources);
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
    static List<String> exceededTerms(PlanSpec plan, long addedBytes, UserSettings settings, Instant now) {
        List<String> fields = differing(plan, addedBytes, settings).collect(Collectors.toCollection(ArrayList::new));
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

    /** Never takes away time that the user has left, whether it runs or is on hold. */
    private static UserSettings withDuration(PlanSpec plan, UserSettings settings, Instant now) {
        if (plan.durationSeconds() == 0) {
            return settings;
        }
        long seconds = Math.max(
                plan.durationSeconds(),
                settings.holdSeconds().filter(_ -> settings.startsOnFirstUse()).orElse(0L));
        Optional<Instant> running = settings.expiresAt().filter(now::isBefore);
        if (plan.onHold() && running.isEmpty()) {
            return settings.withExpiry(Optional.empty()).withHold(seconds);
        }
        Instant end = now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(seconds);
        return settings.withHold(0)
                .withExpiry(Optional.of(running.filter(end::isBefore).orElse(end)));
    }
}
