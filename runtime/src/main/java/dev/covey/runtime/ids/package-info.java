/** Random ids, secrets and jitter behind one interface, so that simulations can be deterministic. */
@NullMarked
package dev.covey.runtime.ids;

import org.jspecify.annotations.NullMarked;
