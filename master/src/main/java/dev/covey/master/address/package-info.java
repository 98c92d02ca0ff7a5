/**
 * Assigns the virtual IP to the active master's machine. {@link dev.covey.master.address.VirtualIpHolder}
 * executes a {@link dev.covey.master.address.HoldVirtualIpEffect} and ensures that the address is released
 * when leadership ends, even if the process is frozen.
 */
@NullMarked
package dev.covey.master.address;

import org.jspecify.annotations.NullMarked;
