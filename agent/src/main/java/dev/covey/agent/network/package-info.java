/** Connects the private networks of instances across workers, and resolves names within them. */
@NullMarked
package dev.covey.agent.network;

import org.jspecify.annotations.NullMarked;
