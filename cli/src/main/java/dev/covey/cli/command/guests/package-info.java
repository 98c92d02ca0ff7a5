/**
 * The commands for containers and virtual machines, and for their images, volumes, secrets and backups. They add to the
 * commands that are derived from these kinds.
 */
@NullMarked
package dev.covey.cli.command.guests;

import org.jspecify.annotations.NullMarked;
