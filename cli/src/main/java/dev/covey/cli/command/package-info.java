/** The CLI commands that call the REST API, one class per command group. */
@NullMarked
package dev.covey.cli.command;

import org.jspecify.annotations.NullMarked;
