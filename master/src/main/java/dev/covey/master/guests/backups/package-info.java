/**
 * Backups of instances, and of what other products add as a {@code BackupSubject}: the repositories that hold them,
 * their schedules, and the operations that save, verify and delete them. A repository is the only record of its
 * backups; nodes read it. It also adds the data to the cluster's own backups, and brings it back after a restore.
 */
@NullMarked
package dev.covey.master.guests.backups;

import org.jspecify.annotations.NullMarked;
