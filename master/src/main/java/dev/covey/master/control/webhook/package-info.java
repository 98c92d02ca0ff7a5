/**
 * Delivers events to the webhook one at a time and in order, retrying each until it is accepted.
 */
@NullMarked
package dev.covey.master.control.webhook;

import org.jspecify.annotations.NullMarked;
