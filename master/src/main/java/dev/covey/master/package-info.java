/** The control plane: REST API, commands, controllers and agent sessions. */
@NullMarked
package dev.covey.master;

import org.jspecify.annotations.NullMarked;
