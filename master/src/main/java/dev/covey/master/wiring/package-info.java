/** Assembles the features into the API and, on the active master, into a leader term. */
@NullMarked
package dev.covey.master.wiring;

import org.jspecify.annotations.NullMarked;
