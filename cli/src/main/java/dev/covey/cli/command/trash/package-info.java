/** The commands that list, restore and empty the trash. The masters decide what goes there and for how long. */
@NullMarked
package dev.covey.cli.command.trash;

import org.jspecify.annotations.NullMarked;
