@NullMarked
package dev.covey.agent.guests.migration;

import org.jspecify.annotations.NullMarked;
