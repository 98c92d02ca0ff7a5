/** The backup file format: the master keys and a database snapshot in one encrypted file. */
@NullMarked
package dev.covey.master.backup.archive;

import org.jspecify.annotations.NullMarked;
