/** The records of nodes and of the join strings that admit them. */
@NullMarked
package dev.covey.model.cluster.nodes;

import org.jspecify.annotations.NullMarked;
