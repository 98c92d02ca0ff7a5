/** Authenticates API callers: sessions, tokens, node certificates and local root. */
@NullMarked
package dev.covey.master.platform.auth;

import org.jspecify.annotations.NullMarked;
