/** The autoscaling algorithm for elastic clusters, independent of where their instances run. */
@NullMarked
package dev.covey.master.scaling;

import org.jspecify.annotations.NullMarked;
