/** Tracks cluster time on an agent. It is the only clock used for dates such as a user's expiry. */
@NullMarked
package dev.covey.agent.platform.time;

import org.jspecify.annotations.NullMarked;
