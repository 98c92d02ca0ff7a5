@NullMarked
package dev.covey.agent.guests.transfer;

import org.jspecify.annotations.NullMarked;
