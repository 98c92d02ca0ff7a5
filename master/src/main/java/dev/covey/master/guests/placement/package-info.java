/**
 * The stored rows that say where guests are: the location of each volume, and the migration that decides which worker
 * owns an instance. This feature depends on no other feature, so that the scheduler, instances, volumes, migration and
 * membership can all read them.
 */
@NullMarked
package dev.covey.master.guests.placement;

import org.jspecify.annotations.NullMarked;
