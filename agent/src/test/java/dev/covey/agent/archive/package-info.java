@NullMarked
package dev.covey.agent.archive;

import org.jspecify.annotations.NullMarked;
