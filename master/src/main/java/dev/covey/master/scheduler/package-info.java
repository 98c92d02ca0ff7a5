/**
 * Chooses the worker for each instance by filtering and scoring nodes, and explains why none fits.
 * The choice is deterministic.
 */
@NullMarked
package dev.covey.master.scheduler;

import org.jspecify.annotations.NullMarked;
