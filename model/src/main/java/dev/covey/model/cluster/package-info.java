/**
 * The records of the cluster core: the cluster and its settings, operations, events and the audit log.
 * {@link dev.covey.model.cluster.CoreKinds} declares the kinds.
 */
@NullMarked
package dev.covey.model.cluster;

import org.jspecify.annotations.NullMarked;
