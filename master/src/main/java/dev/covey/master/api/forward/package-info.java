/**
 * Forwards API requests to the active master or to a linked cluster on the caller's behalf. Also
 * mirrors live metrics to standbys.
 */
@NullMarked
package dev.covey.master.api.forward;

import org.jspecify.annotations.NullMarked;
