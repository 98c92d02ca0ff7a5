/**
 * The client with which agents connect to a master, authenticated by its node id. It only transports messages; retries
 * and state are up to the caller.
 */
@NullMarked
package dev.covey.wire.client;

import org.jspecify.annotations.NullMarked;
