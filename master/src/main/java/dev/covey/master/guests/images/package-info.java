/** Images of containers and virtual machines: uploading, pulling and downloading them. */
@NullMarked
package dev.covey.master.guests.images;

import org.jspecify.annotations.NullMarked;
