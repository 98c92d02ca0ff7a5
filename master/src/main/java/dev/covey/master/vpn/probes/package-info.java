/** Has workers probe the inbounds of other workers, and decides which inbounds are reachable (decision 28). */
@NullMarked
package dev.covey.master.vpn.probes;

import org.jspecify.annotations.NullMarked;
