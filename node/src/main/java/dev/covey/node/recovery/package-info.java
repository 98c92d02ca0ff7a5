/**
 * Disaster recovery on this machine: forced quorum recovery and restoring backups. A new epoch may also begin with a
 * backup. All of it works without any master running.
 */
@NullMarked
package dev.covey.node.recovery;

import org.jspecify.annotations.NullMarked;
