/** Reconciles the OpenStack resources of elastic clusters. */
@NullMarked
package dev.covey.master.control.clouds;

import org.jspecify.annotations.NullMarked;
