/**
 * Backup targets, which store, list and return files. An interrupted write never appears under the
 * final name.
 */
@NullMarked
package dev.covey.master.backup.place;

import org.jspecify.annotations.NullMarked;
