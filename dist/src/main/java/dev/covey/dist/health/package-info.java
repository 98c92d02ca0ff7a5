/**
 * A running node tells commands on its machine how it is, through a Unix socket. A socket works on
 * a full disk, and its silence shows that the process hangs.
 */
@NullMarked
package dev.covey.dist.health;

import org.jspecify.annotations.NullMarked;
