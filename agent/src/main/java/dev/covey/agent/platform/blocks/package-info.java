/** Records the instances and VPN users that this node refuses to run, whatever the masters assign. */
@NullMarked
package dev.covey.agent.platform.blocks;

import org.jspecify.annotations.NullMarked;
