/**
 * Secrets as resources: creating them, binding them to instances, and giving a new value to everything that uses one.
 */
@NullMarked
package dev.covey.master.guests.secrets;

import org.jspecify.annotations.NullMarked;
