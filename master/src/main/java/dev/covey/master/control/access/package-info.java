/**
 * Decides whether each VPN user is active, disabled, over the data limit or expired (by cluster
 * time). The dispatcher removes inactive users from every node.
 */
@NullMarked
package dev.covey.master.control.access;

import org.jspecify.annotations.NullMarked;
