/** Runs, confirms, retries and cancels long-running operations. */
@NullMarked
package dev.covey.master.operations;

import org.jspecify.annotations.NullMarked;
