package dev.covey.model;

/**
 * The inbound counts of a route, written by a controller.
 *
 * @param inbounds number of inbounds in the route
 * @param live number of those that are offered to users
 */
public record RouteStatus(int inbounds, int live) implements ResourceStatus {}
