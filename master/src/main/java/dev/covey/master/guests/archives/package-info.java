/**
 * Copies whole instances: clone, export, import, and the part of a restore that creates an instance. Each copy is a
 * manifest with disks, which workers read and write as one archive.
 */
@NullMarked
package dev.covey.master.guests.archives;

import org.jspecify.annotations.NullMarked;
