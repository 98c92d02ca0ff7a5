/**
 * Starts the controllers and the agent dispatcher when this master becomes active and stops them
 * when it no longer is. Each leader term creates new ones under its own epoch.
 */
@NullMarked
package dev.covey.master.reign;

import org.jspecify.annotations.NullMarked;
