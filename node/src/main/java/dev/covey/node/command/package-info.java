/** The CLI commands that create, run, recover and remove the node on this machine. */
@NullMarked
package dev.covey.node.command;

import org.jspecify.annotations.NullMarked;
