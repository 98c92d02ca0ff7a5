/**
 * Parses the firewall configuration, compiles it to one rule list for each node, and evaluates such lists. Pure
 * functions: nothing here writes to the store or talks to a node.
 */
@NullMarked
package dev.covey.master.cluster.firewall.rules;

import org.jspecify.annotations.NullMarked;
