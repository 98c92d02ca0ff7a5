/** Reports the progress of an elastic cluster's rollout as an operation. It only observes. */
@NullMarked
package dev.covey.master.rollout;

import org.jspecify.annotations.NullMarked;
