/**
 * The agent that runs on every node: it receives the desired state from the active master, applies it, and reports the
 * result.
 */
@NullMarked
package dev.covey.agent;

import org.jspecify.annotations.NullMarked;
