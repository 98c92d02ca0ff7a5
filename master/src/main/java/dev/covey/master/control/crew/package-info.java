/** Joins instances of elastic VPN clusters as workers, and drains them before they leave. */
@NullMarked
package dev.covey.master.control.crew;

import org.jspecify.annotations.NullMarked;
