/**
 * Probes inbounds with a real Xray client when the active master asks (decision 28). It reports single outcomes; the
 * master decides what they prove.
 */
@NullMarked
package dev.covey.agent.vpn.probe;

import org.jspecify.annotations.NullMarked;
