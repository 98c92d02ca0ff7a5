/**
 * Connections to servers that a request, a setting or another server has named.
 * {@link dev.covey.master.platform.outbound.OutboundPolicy} says which addresses a role may reach, and
 * {@link dev.covey.master.platform.outbound.OutboundRequest} is the one HTTP client. Decision 92 explains both.
 */
@NullMarked
package dev.covey.master.platform.outbound;

import org.jspecify.annotations.NullMarked;
