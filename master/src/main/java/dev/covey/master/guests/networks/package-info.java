/** Private networks: their addresses, the tunnels between workers, and the filter for traffic that leaves a guest. */
@NullMarked
package dev.covey.master.guests.networks;

import org.jspecify.annotations.NullMarked;
