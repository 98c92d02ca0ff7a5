/**
 * Saving the cluster: one encrypted file with everything, from which {@code covey backup restore}
 * makes the cluster again on an empty machine. Restoring is not here: no master runs then.
 */
@NullMarked
package dev.covey.master.backup;

import org.jspecify.annotations.NullMarked;
