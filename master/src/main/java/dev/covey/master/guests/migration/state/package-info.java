/**
 * The stored record of a migration, which decides who owns an instance. The scheduler and the dispatcher use this
 * package; the operation that copies the instance is in the parent package.
 */
@NullMarked
package dev.covey.master.guests.migration.state;

import org.jspecify.annotations.NullMarked;
