/** What every node does for the cluster: configuration files and the firewall. */
@NullMarked
package dev.covey.agent.cluster;

import org.jspecify.annotations.NullMarked;
