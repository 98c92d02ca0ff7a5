/**
 * The registry of what ports, addresses and host names are used for, and the guard that holds every command to it. The
 * resources declare their claims themselves; see {@link dev.covey.model.claims.Claimant}.
 */
@NullMarked
package dev.covey.master.platform.claims;

import org.jspecify.annotations.NullMarked;
