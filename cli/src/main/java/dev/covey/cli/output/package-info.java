/** Formats CLI output as tables, JSON or YAML. */
@NullMarked
package dev.covey.cli.output;

import org.jspecify.annotations.NullMarked;
