/** The program's version, location and logging setup. */
@NullMarked
package dev.covey.dist.program;

import org.jspecify.annotations.NullMarked;
