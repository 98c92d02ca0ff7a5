/** Tells the masters which ports and addresses others use on this machine. */
@NullMarked
package dev.covey.agent.platform.usage;

import org.jspecify.annotations.NullMarked;
