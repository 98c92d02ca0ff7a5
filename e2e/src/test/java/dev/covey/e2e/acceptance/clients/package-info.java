/** Acceptance tests of the console, the command line and the documented commands. */
@NullMarked
package dev.covey.e2e.acceptance.clients;

import org.jspecify.annotations.NullMarked;
