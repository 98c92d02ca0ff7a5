/**
 * Changes files so that a power failure leaves the old state or the new one. It is in this module because every other
 * module writes files.
 */
@NullMarked
package dev.covey.model.disk;

import org.jspecify.annotations.NullMarked;
