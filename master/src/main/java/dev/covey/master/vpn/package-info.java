/** Users, routes and inbounds: their API, commands, controllers and reachability probes. */
@NullMarked
package dev.covey.master.vpn;

import org.jspecify.annotations.NullMarked;
