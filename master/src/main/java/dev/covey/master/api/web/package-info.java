/** Serves the web console from the class path, with cache headers for immutable files. */
@NullMarked
package dev.covey.master.api.web;

import org.jspecify.annotations.NullMarked;
