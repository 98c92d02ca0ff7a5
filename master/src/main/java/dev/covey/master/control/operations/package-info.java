/**
 * Manages long-running operations: stages, retries, cancellation and takeover after a failover. A
 * {@link dev.covey.master.control.operations.OperationJob} does the work, and the operation's status records
 * the outcome.
 */
@NullMarked
package dev.covey.master.control.operations;

import org.jspecify.annotations.NullMarked;
