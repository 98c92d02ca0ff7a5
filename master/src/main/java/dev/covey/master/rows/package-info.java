/**
 * Store rows that are not resources: traffic counters, agent reports, controller state, trust
 * state, secret indexes and recovery records.
 */
@NullMarked
package dev.covey.master.rows;

import org.jspecify.annotations.NullMarked;
