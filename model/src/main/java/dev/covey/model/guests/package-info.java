/** The records of containers and virtual machines. {@link dev.covey.model.guests.GuestKinds} declares their kinds. */
@NullMarked
package dev.covey.model.guests;

import org.jspecify.annotations.NullMarked;
