/**
 * Replaces a master with a worker, which joins the Raft group, gets a vote and takes leadership.
 * The old master becomes a worker. A swap resumes after a failover.
 */
@NullMarked
package dev.covey.master.swap;

import org.jspecify.annotations.NullMarked;
