/** Jobs that join instances of elastic VPN clusters as workers and remove them again. */
@NullMarked
package dev.covey.master.crew;

import org.jspecify.annotations.NullMarked;
