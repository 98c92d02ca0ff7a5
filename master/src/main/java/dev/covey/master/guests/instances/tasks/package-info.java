/** Work on a running instance: logs, exec, consoles, restarts and snapshots. */
@NullMarked
package dev.covey.master.guests.instances.tasks;

import org.jspecify.annotations.NullMarked;
