/**
 * Shows cluster time, and sets it on an administrator's request. The code that advances cluster time is in
 * {@link dev.covey.runtime.clustertime}.
 */
@NullMarked
package dev.covey.master.cluster.time;

import org.jspecify.annotations.NullMarked;
