/** Filters and scores workers for instances, and spreads groups over zones and workers. */
@NullMarked
package dev.covey.master.guests.scheduler;

import org.jspecify.annotations.NullMarked;
