/**
 * Counts VPN users' traffic exactly once. The core's cumulative counters are read every second and never reset. Their
 * growth is journalled on disk, sealed into immutable numbered batches, and dropped once the masters commit them. A
 * core that crashes loses at most the bytes since the last reading, and the gap is reported.
 */
@NullMarked
package dev.covey.agent.vpn.meter;

import org.jspecify.annotations.NullMarked;
