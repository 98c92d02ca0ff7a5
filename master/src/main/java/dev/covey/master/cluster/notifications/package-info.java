/** Sends events, alarms and confirmation codes by email and webhook. */
@NullMarked
package dev.covey.master.cluster.notifications;

import org.jspecify.annotations.NullMarked;
