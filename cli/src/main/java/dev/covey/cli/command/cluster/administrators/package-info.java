/** The commands for administrators, tokens, the audit log and logging in. */
@NullMarked
package dev.covey.cli.command.cluster.administrators;

import org.jspecify.annotations.NullMarked;
