/** Decides on which ports of which nodes subscription URLs are served, including the imported ones. */
@NullMarked
package dev.covey.master.vpn.listeners;

import org.jspecify.annotations.NullMarked;
