/** Has a node install the distribution's packages for its work: {@code covey node prepare}. */
@NullMarked
package dev.covey.master.cluster.packages;

import org.jspecify.annotations.NullMarked;
