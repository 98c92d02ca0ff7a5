/** The records of images, volumes, storage pools and backup repositories. */
@NullMarked
package dev.covey.model.guests.storage;

import org.jspecify.annotations.NullMarked;
