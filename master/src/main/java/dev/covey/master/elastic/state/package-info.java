/** The stored state of elastic clusters, which the scheduler and other features also read. */
@NullMarked
package dev.covey.master.elastic.state;

import org.jspecify.annotations.NullMarked;
