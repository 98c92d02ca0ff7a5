/** The API and the commands for instances, flavors and keypairs, and the assignments that workers get for instances. */
@NullMarked
package dev.covey.master.guests.instances;

import org.jspecify.annotations.NullMarked;
