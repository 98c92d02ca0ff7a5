/** Starts child processes that outlive Covey. */
@NullMarked
package dev.covey.runtime.process;

import org.jspecify.annotations.NullMarked;
