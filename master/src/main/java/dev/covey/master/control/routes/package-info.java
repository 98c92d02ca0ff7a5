/** Counts each route's inbounds and how many of them are offered to users. */
@NullMarked
package dev.covey.master.control.routes;

import org.jspecify.annotations.NullMarked;
