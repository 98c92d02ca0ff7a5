/** Commands for instances, elastic clusters and the resources they depend on. */
@NullMarked
package dev.covey.master.command.instances;

import org.jspecify.annotations.NullMarked;
