/** Checks that masters can reach each other and machines that want to join. */
@NullMarked
package dev.covey.master.cluster.membership.connectivity;

import org.jspecify.annotations.NullMarked;
