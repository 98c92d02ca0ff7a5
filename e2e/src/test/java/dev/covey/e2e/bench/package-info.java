/**
 * The program that measures: {@code ./dev bench}. Here is what needs test hosts; the rest lies in the package of the
 * same name beside the store's tests.
 */
@NullMarked
package dev.covey.e2e.bench;

import org.jspecify.annotations.NullMarked;
