/**
 * The cluster as a whole: its settings, status, overview endpoints and pruning of old data.
 *
 * <p>The packages below hold the features that keep a cluster running, whatever its workers run.
 */
@NullMarked
package dev.covey.master.cluster;

import org.jspecify.annotations.NullMarked;
