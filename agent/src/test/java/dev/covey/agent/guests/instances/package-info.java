@NullMarked
package dev.covey.agent.guests.instances;

import org.jspecify.annotations.NullMarked;
