package dev.covey.model.vpn;

import dev.covey.model.ResourceStatus;

/**
 * The inbound counts of a route, written by a controller.
 *
 * @param inbounds number of inbounds in the route
 * @param live number of those that are offered to users
 */
public record RouteStatus(int inbounds, int live) implements ResourceStatus {}
