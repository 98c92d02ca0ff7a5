/** The cluster as a whole: its settings, status, overview endpoints and pruning of old data. */
@NullMarked
package dev.covey.master.cluster;

import org.jspecify.annotations.NullMarked;
