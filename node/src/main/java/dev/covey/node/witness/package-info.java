/**
 * Lets a witness vote for several clusters: each has a data directory, a group and ports of its own, and all run in one
 * process.
 */
@NullMarked
package dev.covey.node.witness;

import org.jspecify.annotations.NullMarked;
