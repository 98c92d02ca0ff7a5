/**
 * The cluster's command line, which is purely a client of the REST API.
 *
 * <p>In a terminal it prints tables. In a pipe it prints the same tables without colours. {@code -o json} prints the
 * API's response. The command line never prompts when standard input is not a terminal. Its exit codes are part of the
 * contract: 0 done, 1 failed, 2 usage, 3 not found, 4 conflict, 5 forbidden, 6 unavailable, 7 outcome unknown.
 */
@NullMarked
package dev.covey.cli;

import org.jspecify.annotations.NullMarked;
