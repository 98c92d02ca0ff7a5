/** Sends events, alarms and confirmation codes by email and webhook. */
@NullMarked
package dev.covey.master.notifications;

import org.jspecify.annotations.NullMarked;
