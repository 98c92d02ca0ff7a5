/** Breaks a real cluster, and compares what its users experience with what it reports. */
@NullMarked
package dev.covey.e2e.acceptance.health;

import org.jspecify.annotations.NullMarked;
