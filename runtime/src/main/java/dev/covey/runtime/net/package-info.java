/**
 * Limits what unauthenticated clients can cost a listener. The limits count by client network, so that one client
 * cannot use up what the others need. Protocols are left to the listeners.
 */
@NullMarked
package dev.covey.runtime.net;

import org.jspecify.annotations.NullMarked;
