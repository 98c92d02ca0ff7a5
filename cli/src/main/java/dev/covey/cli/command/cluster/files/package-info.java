/** The {@code covey config} commands, which read and write the shared configuration files and their rules. */
@NullMarked
package dev.covey.cli.command.cluster.files;

import org.jspecify.annotations.NullMarked;
