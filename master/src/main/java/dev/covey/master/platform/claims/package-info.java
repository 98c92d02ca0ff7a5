/**
 * The registry of what ports, addresses and host names are used for, and the guard that checks every command against
 * the registry. The resources declare their claims themselves; see {@link dev.covey.model.claims.Claimant}.
 */
@NullMarked
package dev.covey.master.platform.claims;

import org.jspecify.annotations.NullMarked;
