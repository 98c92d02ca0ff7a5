/**
 * Keeps Raft membership in line with node roles, one change at a time. New masters and witnesses
 * join as learners and are promoted when that improves fault tolerance. Former masters are removed.
 */
@NullMarked
package dev.covey.master.control.quorum;

import org.jspecify.annotations.NullMarked;
