/**
 * Encryption at rest for secrets in the store. Only masters hold the key, and each secret is bound to its row, so
 * copying the database or moving a row reveals nothing.
 */
@NullMarked
package dev.covey.pki.seal;

import org.jspecify.annotations.NullMarked;
