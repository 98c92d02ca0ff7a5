/**
 * Traffic by user, node and day, in disk rows (decision 71). The transaction that raises users' counters also appends a
 * row to a log, so both always agree. The active master merges the log into rows by day; readers add what it has not
 * merged yet.
 */
@NullMarked
package dev.covey.master.vpn.history;

import org.jspecify.annotations.NullMarked;
