/**
 * Determines which secrets a node knew when it is removed as compromised. Replaces the secrets that Covey can replace,
 * and lists the rest (decision 61). The removal itself is in {@link dev.covey.master.cluster.membership}.
 */
@NullMarked
package dev.covey.master.cluster.compromise;

import org.jspecify.annotations.NullMarked;
