/** Powers all machines of the cluster off, without moving any workload (decision 121). */
@NullMarked
package dev.covey.master.cluster.shutdown;

import org.jspecify.annotations.NullMarked;
