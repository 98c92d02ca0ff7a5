/** Computes when ACME certificates are due from settings, nodes and past operations. */
@NullMarked
package dev.covey.master.acme.record;

import org.jspecify.annotations.NullMarked;
