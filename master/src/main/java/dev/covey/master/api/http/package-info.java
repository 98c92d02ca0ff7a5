/**
 * HTTP types for API handlers, independent of any server library: requests, responses, routes and
 * event streams. Bad input is rejected with a {@link dev.covey.model.Problem}, which is sent as
 * problem details (RFC 9457).
 */
@NullMarked
package dev.covey.master.api.http;

import org.jspecify.annotations.NullMarked;
