/** Checks ports, addresses and disk space before a node is created. */
@NullMarked
package dev.covey.node.preflight;

import org.jspecify.annotations.NullMarked;
