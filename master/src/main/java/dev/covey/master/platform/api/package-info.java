/** Routes API calls to endpoints, and gives endpoints reads, lists and command execution. */
@NullMarked
package dev.covey.master.platform.api;

import org.jspecify.annotations.NullMarked;
