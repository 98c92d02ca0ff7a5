/** The web page on which an operator enters a join string for a machine without a cluster. */
@NullMarked
package dev.covey.node.unjoined;

import org.jspecify.annotations.NullMarked;
