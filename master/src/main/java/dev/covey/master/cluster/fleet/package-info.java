/**
 * Polls linked clusters and sends them requests on behalf of this console's users. Linked clusters do not depend on
 * this one.
 *
 * <p>Linked clusters are untrusted: their certificate must chain to the pinned CA, responses are limited in size and
 * time, redirects are not followed, and status texts are truncated and sanitized.
 */
@NullMarked
package dev.covey.master.cluster.fleet;

import org.jspecify.annotations.NullMarked;
