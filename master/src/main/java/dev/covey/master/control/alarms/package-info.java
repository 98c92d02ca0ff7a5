/** Emails alarms (events of the highest severity) to administrators, batched and rate-limited. */
@NullMarked
package dev.covey.master.control.alarms;

import org.jspecify.annotations.NullMarked;
