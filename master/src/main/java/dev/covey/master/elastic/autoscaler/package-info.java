/** Computes the desired size of an elastic cluster from its load. It has no side effects. */
@NullMarked
package dev.covey.master.elastic.autoscaler;

import org.jspecify.annotations.NullMarked;
