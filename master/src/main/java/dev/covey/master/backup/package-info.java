/**
 * Creates the encrypted backups from which {@code covey backup restore} rebuilds a cluster.
 * Restoring lives in {@code dist}, because it runs without a master.
 */
@NullMarked
package dev.covey.master.backup;

import org.jspecify.annotations.NullMarked;
