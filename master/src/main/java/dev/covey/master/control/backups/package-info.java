/** Starts scheduled backup operations. */
@NullMarked
package dev.covey.master.control.backups;

import org.jspecify.annotations.NullMarked;
