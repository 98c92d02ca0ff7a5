/**
 * The VPN's commands that are not derived from its kinds: subscription URLs, traffic, devices and the connection log.
 */
@NullMarked
package dev.covey.cli.command.vpn;

import org.jspecify.annotations.NullMarked;
