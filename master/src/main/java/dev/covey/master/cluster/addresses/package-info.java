/** The cluster's stable addresses: virtual IP, DNS name, DNS zone and load balancer. */
@NullMarked
package dev.covey.master.cluster.addresses;

import org.jspecify.annotations.NullMarked;
