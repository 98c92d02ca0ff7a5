/**
 * Serves a kind of resource from one declaration, a {@link dev.covey.master.platform.kinds.ResourceKind}: its list, its
 * writes with dry runs and {@code If-Match}, bulk requests, and what the command line needs to know.
 */
@NullMarked
package dev.covey.master.platform.kinds;

import org.jspecify.annotations.NullMarked;
