@NullMarked
package dev.covey.agent.guests.docker;

import org.jspecify.annotations.NullMarked;
