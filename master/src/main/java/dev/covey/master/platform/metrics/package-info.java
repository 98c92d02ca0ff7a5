/**
 * The nodes' live metrics and liveness, kept in memory; a week of chosen measurements, kept in disk rows (decision 78);
 * and the page that a node gives to Prometheus.
 */
@NullMarked
package dev.covey.master.platform.metrics;

import org.jspecify.annotations.NullMarked;
