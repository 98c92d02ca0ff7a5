/** Routes, which group the inbounds that users see as one location. */
@NullMarked
package dev.covey.master.vpn.routes;

import org.jspecify.annotations.NullMarked;
