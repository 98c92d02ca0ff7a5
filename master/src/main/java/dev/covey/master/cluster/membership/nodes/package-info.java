/** The API for nodes and their roles. */
@NullMarked
package dev.covey.master.cluster.membership.nodes;

import org.jspecify.annotations.NullMarked;
