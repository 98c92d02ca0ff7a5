/**
 * How much the cluster can store. Every master and witness holds all rows in its heap, so the smallest heap sets the
 * limit. This package estimates what the rows cost and refuses growth; the cluster's controller records the smallest
 * heap and raises the warnings.
 */
@NullMarked
package dev.covey.master.platform.capacity;

import org.jspecify.annotations.NullMarked;
