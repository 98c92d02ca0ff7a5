/** Knows which programs a worker needs for which work, and installs the distribution's packages for them. */
@NullMarked
package dev.covey.agent.platform.packages;

import org.jspecify.annotations.NullMarked;
