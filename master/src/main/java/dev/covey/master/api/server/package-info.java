/**
 * The HTTP server, and the only package that uses Jetty. It carries the requests and responses of
 * {@code dev.covey.master.api.http} over TLS and limits the resources a client can use.
 */
@NullMarked
package dev.covey.master.api.server;

import org.jspecify.annotations.NullMarked;
