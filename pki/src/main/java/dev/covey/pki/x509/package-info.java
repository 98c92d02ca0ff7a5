/**
 * Encodes and parses certificates and keys (PEM, DER) and determines their subject and issuer. Validity dates and
 * membership are checked elsewhere.
 */
@NullMarked
package dev.covey.pki.x509;

import org.jspecify.annotations.NullMarked;
