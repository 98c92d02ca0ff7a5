/**
 * Containers and virtual machines. Start with {@link dev.covey.master.guests.GuestProduct}, which plugs the packages
 * below into the core. The other classes here answer the questions that the core asks every product.
 */
@NullMarked
package dev.covey.master.guests;

import org.jspecify.annotations.NullMarked;
