/** Forwards writes from a standby to the active master, and mirrors live metrics back. */
@NullMarked
package dev.covey.master.platform.forwarding;

import org.jspecify.annotations.NullMarked;
