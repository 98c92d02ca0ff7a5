/** Acceptance tests of the masters under faults: failover, changes of membership, recovery and restore. */
@NullMarked
package dev.covey.e2e.acceptance.masters;

import org.jspecify.annotations.NullMarked;
