/** Defines the protocol between agents and masters, and its transport. */
@NullMarked
package dev.covey.wire;

import org.jspecify.annotations.NullMarked;
