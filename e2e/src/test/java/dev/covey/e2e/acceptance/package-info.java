/**
 * The program as people use it, on the machines of a lab. This package has the shared fixtures; the packages below have
 * the tests of each area.
 */
@NullMarked
package dev.covey.e2e.acceptance;

import org.jspecify.annotations.NullMarked;
