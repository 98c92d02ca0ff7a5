/** The types with which features define and start long-running jobs. */
@NullMarked
package dev.covey.master.platform.operations;

import org.jspecify.annotations.NullMarked;
