/** Builds the initial state after a forced recovery or restore, and lists the changes that were lost. */
@NullMarked
package dev.covey.master.cluster.recovery;

import org.jspecify.annotations.NullMarked;
