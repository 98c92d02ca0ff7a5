/** Searches and follows the logs that workers keep, and merges their answers in order of time. */
@NullMarked
package dev.covey.master.guests.logs;

import org.jspecify.annotations.NullMarked;
