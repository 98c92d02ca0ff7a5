/** Load-balances connections from this worker to the instances of elastic clusters, wherever they run. */
@NullMarked
package dev.covey.agent.elastic.balancer;

import org.jspecify.annotations.NullMarked;
