/**
 * Commands: requested changes that are validated against one view of the store and turned into a
 * transaction.
 *
 * <p>A {@link dev.covey.master.command.Command} is pure, so {@link
 * dev.covey.master.command.CommandRunner} can plan it again on a fresh view after a conflict. A command
 * that may have been applied is never retried automatically.
 */
@NullMarked
package dev.covey.master.command;

import org.jspecify.annotations.NullMarked;
