/**
 * Authenticates API callers: browser sessions, API tokens, local root and forwarding masters. Also
 * throttles password guessing.
 */
@NullMarked
package dev.covey.master.api.auth;

import org.jspecify.annotations.NullMarked;
