/**
 * Runs elastic clusters in OpenStack, each as a Heat stack of servers behind an Octavia load balancer. Stack state
 * lives in the cloud; {@link dev.covey.master.openstack.StackReconciler} observes it and takes one step at a time.
 */
@NullMarked
package dev.covey.master.openstack;

import org.jspecify.annotations.NullMarked;
