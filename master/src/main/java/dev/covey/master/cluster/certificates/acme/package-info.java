/** Orders certificates from an ACME service (RFC 8555), and keeps the masters' public certificate current. */
@NullMarked
package dev.covey.master.cluster.certificates.acme;

import org.jspecify.annotations.NullMarked;
