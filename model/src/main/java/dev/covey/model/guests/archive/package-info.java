/** Reads the tar files of container images, for masters and workers. */
@NullMarked
package dev.covey.model.guests.archive;

import org.jspecify.annotations.NullMarked;
