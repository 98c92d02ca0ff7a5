/**
 * Reads and writes sizes, durations and dates as people type them, for options, manifests, Compose files and CSV. The
 * console follows the same cases, which are in {@code model/src/test/resources/units.json}.
 */
@NullMarked
package dev.covey.model.units;

import org.jspecify.annotations.NullMarked;
