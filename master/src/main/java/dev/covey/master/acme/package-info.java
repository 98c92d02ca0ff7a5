/**
 * Obtains publicly trusted certificates for masters and domains through ACME (RFC 8555), using
 * HTTP-01 challenges on port 80.
 */
@NullMarked
package dev.covey.master.acme;

import org.jspecify.annotations.NullMarked;
