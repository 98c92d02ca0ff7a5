@NullMarked
package dev.covey.agent.volume;

import org.jspecify.annotations.NullMarked;
