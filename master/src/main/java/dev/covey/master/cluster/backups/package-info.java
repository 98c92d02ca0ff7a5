/** Schedules cluster backups and writes them to a directory or an S3 bucket. */
@NullMarked
package dev.covey.master.cluster.backups;

import org.jspecify.annotations.NullMarked;
