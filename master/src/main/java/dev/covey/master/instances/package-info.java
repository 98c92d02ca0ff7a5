/** Instances, images, flavors, keypairs and networks: their API, commands and controllers. */
@NullMarked
package dev.covey.master.instances;

import org.jspecify.annotations.NullMarked;
