/**
 * Shows cluster time, and sets it on an administrator's request. How it advances by itself is in
 * {@link dev.covey.runtime.clustertime}.
 */
@NullMarked
package dev.covey.master.cluster.time;

import org.jspecify.annotations.NullMarked;
