/** Tells the masters which ports and addresses other programs use on this machine. */
@NullMarked
package dev.covey.agent.platform.usage;

import org.jspecify.annotations.NullMarked;
