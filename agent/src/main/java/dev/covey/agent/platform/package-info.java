/** What every feature of an agent builds on: the session, the desired state and the host. */
@NullMarked
package dev.covey.agent.platform;

import org.jspecify.annotations.NullMarked;
