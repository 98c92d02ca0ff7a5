/**
 * Dials a joining machine on the ports it will serve as a member, to detect firewalls before
 * anything is changed. The caller authorizes the check; this package keeps it from being used to
 * scan networks.
 */
@NullMarked
package dev.covey.master.api.dialback;

import org.jspecify.annotations.NullMarked;
