@NullMarked
package dev.covey.agent.guests.archives;

import org.jspecify.annotations.NullMarked;
