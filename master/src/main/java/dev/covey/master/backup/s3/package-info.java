/**
 * A minimal S3 client for backups: four path-style requests signed with AWS Signature Version 4.
 * For why no library is used, see "An S3 client of our own" in docs/decisions.
 */
@NullMarked
package dev.covey.master.backup.s3;

import org.jspecify.annotations.NullMarked;
