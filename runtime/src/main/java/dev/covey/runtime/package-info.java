/**
 * Infrastructure shared by masters and agents: the store and quorum interfaces, the controller engine, clocks and
 * tasks.
 */
@NullMarked
package dev.covey.runtime;

import org.jspecify.annotations.NullMarked;
