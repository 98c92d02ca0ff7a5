/** Builds the agent that every node runs, and starts the products that the node uses. */
@NullMarked
package dev.covey.node.agent;

import org.jspecify.annotations.NullMarked;
