/** The running node: its parts, started in order and stopped in reverse. */
@NullMarked
package dev.covey.node.process;

import org.jspecify.annotations.NullMarked;
