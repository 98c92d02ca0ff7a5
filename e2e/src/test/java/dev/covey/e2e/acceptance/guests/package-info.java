/** Acceptance tests of containers and virtual machines. */
@NullMarked
package dev.covey.e2e.acceptance.guests;

import org.jspecify.annotations.NullMarked;
