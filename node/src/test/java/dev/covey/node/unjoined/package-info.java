/** The page of a machine that belongs to no cluster, and who tries to misuse it. */
@NullMarked
package dev.covey.node.unjoined;

import org.jspecify.annotations.NullMarked;
