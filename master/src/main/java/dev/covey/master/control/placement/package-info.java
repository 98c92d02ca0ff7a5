/** Computes each inbound's status from its worker's report and that worker's own state. */
@NullMarked
package dev.covey.master.control.placement;

import org.jspecify.annotations.NullMarked;
