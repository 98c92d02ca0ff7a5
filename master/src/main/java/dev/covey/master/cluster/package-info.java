/**
 * The cluster core: what keeps a cluster running, whatever its workers run. A product plugs in through
 * {@link dev.covey.master.cluster.Product}. The packages below hold the features of the core, and {@code ClusterCore}
 * lists them.
 */
@NullMarked
package dev.covey.master.cluster;

import org.jspecify.annotations.NullMarked;
