/** HTTP requests, responses and routing, independent of the server library. */
@NullMarked
package dev.covey.master.platform.http;

import org.jspecify.annotations.NullMarked;
