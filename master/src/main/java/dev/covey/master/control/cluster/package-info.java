/** Computes the cluster's overall state and the warnings shown to administrators. */
@NullMarked
package dev.covey.master.control.cluster;

import org.jspecify.annotations.NullMarked;
