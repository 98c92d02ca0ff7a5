/**
 * Bearer tokens for the API, sessions and subscription URLs. They are looked up by hash and have enough entropy for
 * plain SHA-256.
 */
@NullMarked
package dev.covey.pki.token;

import org.jspecify.annotations.NullMarked;
