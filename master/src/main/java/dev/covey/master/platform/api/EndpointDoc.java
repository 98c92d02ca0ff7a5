package dev.covey.master.platform.api;

import dev.covey.model.Copyable;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Declares what an endpoint takes and returns. The router refuses what is not declared, and the OpenAPI document is
 * written from it.
 *
 * @param status the HTTP status of a success
 * @param parameters the query parameters that its handler reads, except for {@code plan} and {@code destroyData}
 */
@Copyable
public record EndpointDoc(
        String tag,
        String summary,
        Payload request,
        int status,
        Payload response,
        List<QueryParameter> parameters,
        Set<Trait> traits)
        implements EndpointDocBuilder.With {

    /** A way in which an endpoint differs from the usual ones. */
    public enum Trait {
        /** Its handler honours {@code If-Match}. */
        CONDITIONAL,
        /** It creates a resource of its tag's kind, although its path ends in another word. */
        CREATING,
        /** It writes, but has no dry run. */
        NO_PLAN,
        /** It answers a dry run with its usual response, not with a {@link PlanView}. */
        OWN_PLAN,
        /** It may start an operation instead, and then answers 202 with that. */
        MAY_START_OPERATION,
        /** Clients need it beside other requests, so every token's scope covers it. */
        ANY_SCOPE,
        /** Its handler confines a token that is limited to a project. All other endpoints refuse such a token. */
        FOR_PROJECT_TOKENS,
        /** Resellers may call it, because it shows and changes only what the caller sees. */
        FOR_RESELLERS,
        /** Only nodes call it, so it is not in the public document, and it ignores unknown fields and parameters. */
        FOR_NODES
    }

    /** How a JSON body relates to its record. */
    public enum Shape {
        /** It is the record. */
        RECORD,
        /** It is a list of such records. */
        LIST,
        /** It holds a name, labels and the record's settings. */
        NEW_SETTINGS,
        /** It is a merge patch of a name, labels and the record's settings. */
        CHANGED_SETTINGS
    }

    /** Describes an endpoint without parameters or traits. */
    public EndpointDoc(String tag, String summary, Payload request, int status, Payload response) {
        this(tag, summary, request, status, response, List.of(), Set.of());
    }

    /** Returns a copy that also takes these query parameters. */
    public EndpointDoc with(QueryParameter... more) {
        var all = Stream.concat(parameters.stream(), Stream.of(more)).toList();
        return withParameters(all);
    }

    /** Returns a copy with {@link Trait#CONDITIONAL}. */
    public EndpointDoc conditional() {
        return with(Trait.CONDITIONAL);
    }

    /** Returns a copy with {@link Trait#CREATING}. */
    public EndpointDoc creating() {
        return with(Trait.CREATING);
    }

    /** Returns a copy with {@link Trait#NO_PLAN}. */
    public EndpointDoc withoutPlan() {
        return with(Trait.NO_PLAN);
    }

    /** Returns a copy with {@link Trait#OWN_PLAN}. */
    public EndpointDoc withOwnPlan() {
        return with(Trait.OWN_PLAN);
    }

    /** Returns a copy with the parameters that select a page of a list. */
    public EndpointDoc paged() {
        return with(ListFilter.PARAMETER, ListOrder.PARAMETER, ListPager.LIMIT, ListPager.CONTINUE, ListHandler.SEARCH);
    }

    /** Returns a copy with {@link Trait#MAY_START_OPERATION}. */
    public EndpointDoc orOperation() {
        return with(Trait.MAY_START_OPERATION);
    }

    /** Returns a copy with {@link Trait#FOR_NODES}, which has no dry run either. */
    public EndpointDoc forNodes() {
        return with(Trait.FOR_NODES).withoutPlan();
    }

    /** Returns a copy with {@link Trait#ANY_SCOPE}. */
    public EndpointDoc inAnyScope() {
        return with(Trait.ANY_SCOPE);
    }

    /** Returns a copy with {@link Trait#FOR_RESELLERS}. */
    public EndpointDoc forResellers() {
        return with(Trait.FOR_RESELLERS);
    }

    /** Returns a copy with {@link Trait#FOR_PROJECT_TOKENS}. */
    public EndpointDoc forProjectTokens() {
        return with(Trait.FOR_PROJECT_TOKENS);
    }

    /** Returns whether it has a trait. */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private EndpointDoc with(Trait trait) {
        Set<Trait> all = EnumSet.of(trait);
        all.addAll(traits);
        return withTraits(Set.copyOf(all));
    }

    /**
     * The body of a request or response.
     *
     * @param mediaType empty if there is no body
     * @param type the record that defines a JSON body, or the items of a list
     */
    public record Payload(String mediaType, Optional<Class<?>> type, Shape shape) {
        /** No body. */
        public static final Payload NONE = of("");

        /** Returns a body without a schema. */
        public static Payload of(String mediaType) {
            return new Payload(mediaType, Optional.empty(), Shape.RECORD);
        }

        /** Returns a JSON body. */
        public static Payload of(Class<?> type) {
            return new Payload("application/json", Optional.of(type), Shape.RECORD);
        }

        /** Returns a JSON body that is derived from a record. */
        public static Payload of(Class<?> type, Shape shape) {
            return new Payload("application/json", Optional.of(type), shape);
        }
    }

    /** Describes an endpoint that returns a record. */
    public static EndpointDoc reads(String tag, String summary, Class<?> response) {
        return new EndpointDoc(tag, summary, Payload.NONE, 200, Payload.of(response));
    }

    /** Describes an endpoint that returns a body without a schema. */
    public static EndpointDoc reads(String tag, String summary, String mediaType) {
        return new EndpointDoc(tag, summary, Payload.NONE, 200, Payload.of(mediaType));
    }

    /** Describes an endpoint that returns all records at once, through {@link ListHandler#select}. */
    public static EndpointDoc lists(String tag, String summary, Class<?> item) {
        return new EndpointDoc(tag, summary, Payload.NONE, 200, Payload.of(item, Shape.LIST))
                .with(ListFilter.PARAMETER, ListOrder.PARAMETER);
    }

    /** Describes an endpoint that {@link ListHandler} serves, in pages or as a stream. */
    public static EndpointDoc pages(String tag, String summary, Class<?> item) {
        return lists(tag, summary, item)
                .with(ListPager.LIMIT, ListPager.CONTINUE, ListHandler.SEARCH, ListHandler.WATCH);
    }

    /** Describes an endpoint that takes a record and returns one. */
    public static EndpointDoc takes(String tag, String summary, Class<?> request, Class<?> response) {
        return new EndpointDoc(tag, summary, Payload.of(request), 200, Payload.of(response));
    }

    /** Describes an endpoint that creates a resource. */
    public static EndpointDoc creates(String tag, String summary, Class<?> request, Class<?> response) {
        return new EndpointDoc(tag, summary, Payload.of(request), 201, Payload.of(response));
    }

    /** Describes an endpoint without bodies. */
    public static EndpointDoc noContent(String tag, String summary) {
        return new EndpointDoc(tag, summary, Payload.NONE, 204, Payload.NONE);
    }
}
