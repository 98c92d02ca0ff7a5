/** The Jetty server and the limits on what one client can consume. */
@NullMarked
package dev.covey.master.platform.server;

import org.jspecify.annotations.NullMarked;
