/**
 * The active master's controllers, one concept per package. Controllers communicate only through
 * the store, and each writes only the rows it owns.
 */
@NullMarked
package dev.covey.master.control;

import org.jspecify.annotations.NullMarked;
