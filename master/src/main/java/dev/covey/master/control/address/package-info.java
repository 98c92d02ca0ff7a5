/**
 * Maintains the cluster's stable addresses: the virtual IP on the active master and the DNS records
 * of the ready masters.
 */
@NullMarked
package dev.covey.master.control.address;

import org.jspecify.annotations.NullMarked;
