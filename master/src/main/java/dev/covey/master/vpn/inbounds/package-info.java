/** Inbounds and their hops: the API, keys and certificates, the status, and the assignments that workers get. */
@NullMarked
package dev.covey.master.vpn.inbounds;

import org.jspecify.annotations.NullMarked;
