/** Derives the backup history and the next due time from settings and operations. */
@NullMarked
package dev.covey.master.backup.record;

import org.jspecify.annotations.NullMarked;
