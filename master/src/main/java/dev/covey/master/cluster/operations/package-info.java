/** Runs, confirms, retries and cancels long-running operations. */
@NullMarked
package dev.covey.master.cluster.operations;

import org.jspecify.annotations.NullMarked;
