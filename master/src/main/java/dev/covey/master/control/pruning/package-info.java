/**
 * Deletes old events, audit entries and operations, and expired sessions, tokens and join strings.
 * All retention limits are defined here.
 */
@NullMarked
package dev.covey.master.control.pruning;

import org.jspecify.annotations.NullMarked;
