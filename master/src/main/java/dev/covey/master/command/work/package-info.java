/** Commands that start, confirm, retry and cancel long-running operations. */
@NullMarked
package dev.covey.master.command.work;

import org.jspecify.annotations.NullMarked;
