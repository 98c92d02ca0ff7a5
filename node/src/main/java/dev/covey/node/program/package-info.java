/** The program's version, location and logging setup. */
@NullMarked
package dev.covey.node.program;

import org.jspecify.annotations.NullMarked;
