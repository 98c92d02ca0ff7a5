package dev.covey.master.platform.api;

import java.util.Optional;

/**
 * Describes an endpoint for the OpenAPI document.
 *
 * @param status the HTTP status of a success
 * @param offersPlan whether the handler honours {@code ?plan=true}; otherwise the router refuses it
 */
public record EndpointDoc(
        String tag,
        String summary,
        Payload request,
        int status,
        Payload response,
        boolean offersPlan) {

    /** Describes an endpoint that offers no plan. */
    public EndpointDoc(String tag, String summary, Payload request, int status, Payload response) {
        this(tag, summary, request, status, response, false);
    }

    /** Declares that with {@code ?plan=true} the handler only describes what it would change. */
    public EndpointDoc withPlan() {
        return new EndpointDoc(tag, summary, request, status, response, true);
    }

    /**
     * The body of a request or response.
     *
     * @param mediaType empty if there is no body
     * @param type the record that defines a JSON body, or the items of a list
     */
    public record Payload(String mediaType, Optional<Class<?>> type, boolean list) {
        /** No body. */
        public static final Payload NONE = of("");

        /** Returns a body without a schema. */
        public static Payload of(String mediaType) {
            return new Payload(mediaType, Optional.empty(), false);
        }

        /** Returns a JSON body. */
        public static Payload of(Class<?> type) {
            return new Payload("application/json", Optional.of(type), false);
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

    /** Describes an endpoint that returns a page of records. */
    public static EndpointDoc lists(String tag, String summary, Class<?> item) {
        return new EndpointDoc(
                tag,
                summary,
                Payload.NONE,
                200,
                new Payload("application/json", Optional.of(item), true));
    }

    /** Describes an endpoint that takes a record and returns one. */
    public static EndpointDoc takes(
            String tag, String summary, Class<?> request, Class<?> response) {
        return new EndpointDoc(tag, summary, Payload.of(request), 200, Payload.of(response));
    }

    /** Describes an endpoint that creates a resource. */
    public static EndpointDoc creates(
            String tag, String summary, Class<?> request, Class<?> response) {
        return new EndpointDoc(tag, summary, Payload.of(request), 201, Payload.of(response));
    }

    /** Describes an endpoint without bodies. */
    public static EndpointDoc noContent(String tag, String summary) {
        return new EndpointDoc(tag, summary, Payload.NONE, 204, Payload.NONE);
    }
}
