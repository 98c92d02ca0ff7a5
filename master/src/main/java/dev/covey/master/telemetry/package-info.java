/**
 * Live node metrics from heartbeats, with a short history and the online users. They are kept in
 * memory only: standbys lag by a second, and a new active master has current values within seconds.
 */
@NullMarked
package dev.covey.master.telemetry;

import org.jspecify.annotations.NullMarked;
