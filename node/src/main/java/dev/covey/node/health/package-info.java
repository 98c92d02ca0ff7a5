/**
 * Reports a running node's health to local commands through a Unix socket. A socket works on a full disk, and a missing
 * reply shows that the process hangs.
 */
@NullMarked
package dev.covey.node.health;

import org.jspecify.annotations.NullMarked;
