/**
 * TLS 1.3 for nodes and clients: key managers that present the latest certificate, and trust managers that identify
 * peers by node id and pinned key. Certificates can change while connections are open. Authenticated sessions are never
 * resumed, so every connection is verified.
 */
@NullMarked
package dev.covey.pki.tls;

import org.jspecify.annotations.NullMarked;
