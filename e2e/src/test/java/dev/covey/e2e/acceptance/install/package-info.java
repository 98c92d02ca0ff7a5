/** Acceptance tests of installing, packaging and upgrading, and of sharing a machine with other programs. */
@NullMarked
package dev.covey.e2e.acceptance.install;

import org.jspecify.annotations.NullMarked;
