@NullMarked
package dev.covey.agent.guests.volumes;

import org.jspecify.annotations.NullMarked;
