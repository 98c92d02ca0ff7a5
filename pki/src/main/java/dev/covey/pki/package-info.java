/**
 * The cluster's cryptography: CA, node identities, join strings, TLS, passwords and sealed secrets. This root package
 * has the shared primitives: randomness and digests.
 */
@NullMarked
package dev.covey.pki;

import org.jspecify.annotations.NullMarked;
