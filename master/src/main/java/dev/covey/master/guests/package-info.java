/** Containers and virtual machines: their placement, volumes, migration and backups. */
@NullMarked
package dev.covey.master.guests;

import org.jspecify.annotations.NullMarked;
