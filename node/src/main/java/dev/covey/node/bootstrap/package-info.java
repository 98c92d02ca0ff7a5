/** Initializes a node's data directory by creating a cluster or joining one. A failed attempt leaves nothing behind. */
@NullMarked
package dev.covey.node.bootstrap;

import org.jspecify.annotations.NullMarked;
