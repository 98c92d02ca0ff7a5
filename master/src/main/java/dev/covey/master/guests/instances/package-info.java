/** Instances, images, flavors, keypairs and networks: their API, commands and controllers. */
@NullMarked
package dev.covey.master.guests.instances;

import org.jspecify.annotations.NullMarked;
