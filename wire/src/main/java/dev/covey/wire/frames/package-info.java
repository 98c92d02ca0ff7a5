/** Implements the network link streams of {@link dev.covey.wire.link} on gRPC, for both client and server. */
@NullMarked
package dev.covey.wire.frames;

import org.jspecify.annotations.NullMarked;
