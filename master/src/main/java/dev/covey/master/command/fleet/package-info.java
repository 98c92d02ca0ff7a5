/** Commands for cluster settings, nodes, joins and linked clusters. */
@NullMarked
package dev.covey.master.command.fleet;

import org.jspecify.annotations.NullMarked;
