/**
 * Copies instances, or the changes to their volumes, as archives: into and out of restic repositories, into new
 * volumes, and to and from a master. The masters decide what is copied, and create the instances.
 */
@NullMarked
package dev.covey.agent.guests.archives;

import org.jspecify.annotations.NullMarked;
