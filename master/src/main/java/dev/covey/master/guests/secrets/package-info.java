/**
 * Secrets as resources: creating them, and passing a new value on to the instances and elastic clusters that use them.
 * {@code instances} binds secrets to containers and sends the values to workers; {@code elastic} rolls them out.
 */
@NullMarked
package dev.covey.master.guests.secrets;

import org.jspecify.annotations.NullMarked;
