/**
 * Serves the real API of simulated clusters over loopback, for the console's tests and for {@code npm run dev}. The
 * seed data and the client are in {@code console/simulated}. Unlike the rest of the simulation, this package has
 * threads: one lock for each cluster keeps them out of each other's way.
 */
@NullMarked
package dev.covey.simulation.console;

import org.jspecify.annotations.NullMarked;
