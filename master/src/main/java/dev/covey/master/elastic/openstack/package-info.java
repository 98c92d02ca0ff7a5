/**
 * Runs elastic clusters in OpenStack, each as a Heat stack of servers behind an Octavia load balancer. Stack state
 * lives in the cloud; {@link dev.covey.master.elastic.openstack.StackReconciler} observes it and takes one step at a
 * time.
 */
@NullMarked
package dev.covey.master.elastic.openstack;

import org.jspecify.annotations.NullMarked;
