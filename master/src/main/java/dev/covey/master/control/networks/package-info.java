/** Plans the routing between workers for instances in private networks. */
@NullMarked
package dev.covey.master.control.networks;

import org.jspecify.annotations.NullMarked;
