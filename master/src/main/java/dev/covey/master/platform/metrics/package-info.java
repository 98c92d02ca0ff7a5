/** The nodes' live metrics and liveness, kept in memory. */
@NullMarked
package dev.covey.master.platform.metrics;

import org.jspecify.annotations.NullMarked;
