/** Acceptance tests of the VPN, with real clients. */
@NullMarked
package dev.covey.e2e.acceptance.vpn;

import org.jspecify.annotations.NullMarked;
