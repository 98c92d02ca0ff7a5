/**
 * The guests' side of the trash: restoring instances and volumes, telling workers which roots to keep, and making room
 * on a full disk.
 */
@NullMarked
package dev.covey.master.guests.trash;

import org.jspecify.annotations.NullMarked;
