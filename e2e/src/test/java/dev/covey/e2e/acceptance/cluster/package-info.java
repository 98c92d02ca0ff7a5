/** Acceptance tests of the cluster core: joining, addresses, certificates, the firewall and monitoring. */
@NullMarked
package dev.covey.e2e.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
