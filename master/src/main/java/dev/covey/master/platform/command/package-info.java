/** Runs commands: each plans one transaction with its audit entry, and is planned again on conflict. */
@NullMarked
package dev.covey.master.platform.command;

import org.jspecify.annotations.NullMarked;
