/**
 * Decides which workers probe which inbounds, and what their reports prove (decision 28). Pure
 * logic: dispatch sends the requests and stores the verdicts, and the placement controller turns
 * them into statuses and alarms.
 */
@NullMarked
package dev.covey.master.probe;

import org.jspecify.annotations.NullMarked;
