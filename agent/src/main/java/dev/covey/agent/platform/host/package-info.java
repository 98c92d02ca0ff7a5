/**
 * Gives the agent access to the Linux host: load metrics, listing and closing TCP connections, temporary IP addresses,
 * and ARP.
 */
@NullMarked
package dev.covey.agent.platform.host;

import org.jspecify.annotations.NullMarked;
