/** Allocates private IP addresses for instances and derives DNS names for elastic clusters. */
@NullMarked
package dev.covey.master.network;

import org.jspecify.annotations.NullMarked;
