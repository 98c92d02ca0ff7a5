/** Starts ACME orders when they are due and warns of expiring certificates. */
@NullMarked
package dev.covey.master.control.certificates;

import org.jspecify.annotations.NullMarked;
