/**
 * Provides the blocking bidirectional streams that carry node requests' input and output. Masters and agents use the
 * same class.
 */
@NullMarked
package dev.covey.wire.request;

import org.jspecify.annotations.NullMarked;
