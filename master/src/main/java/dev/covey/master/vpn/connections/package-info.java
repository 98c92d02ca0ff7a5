/** Asks workers' connection logs which user reached an address. Masters store none of it. See decision 67. */
@NullMarked
package dev.covey.master.vpn.connections;

import org.jspecify.annotations.NullMarked;
