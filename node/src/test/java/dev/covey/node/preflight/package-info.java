/** Tests of the preflight package. */
@NullMarked
package dev.covey.node.preflight;

import org.jspecify.annotations.NullMarked;
