/** What every feature of a master builds on: the HTTP server, the API, commands and operations. */
@NullMarked
package dev.covey.master.platform;

import org.jspecify.annotations.NullMarked;
