/**
 * Authenticated, passphrase-based encryption for files that leave the cluster, such as backups. Readers detect
 * modification and truncation.
 */
@NullMarked
package dev.covey.pki.passphrase;

import org.jspecify.annotations.NullMarked;
