/**
 * Requests from the active master to one node, such as reading a log. The requests of jobs survive a lost session
 * (decision 45).
 */
@NullMarked
package dev.covey.master.platform.requests;

import org.jspecify.annotations.NullMarked;
