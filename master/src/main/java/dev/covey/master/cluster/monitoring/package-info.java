/**
 * The metrics that a master exports to Prometheus (decision 78). Each scrape computes them from the store's mirror and
 * the latest heartbeats. The dashboard and the alert rules that use the metrics are in the package's
 * {@code share/monitoring}.
 */
@NullMarked
package dev.covey.master.cluster.monitoring;

import org.jspecify.annotations.NullMarked;
