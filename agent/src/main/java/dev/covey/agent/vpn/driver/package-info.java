/**
 * Defines the interface through which the agent controls a VPN core. Calls are idempotent and may block. A driver
 * reports its actual state, so callers need not remember it.
 */
@NullMarked
package dev.covey.agent.vpn.driver;

import org.jspecify.annotations.NullMarked;
