/** Schedules instances onto workers, reschedules them after failures and writes their status. */
@NullMarked
package dev.covey.master.control.instances;

import org.jspecify.annotations.NullMarked;
