/** Admits new masters to the database, and promotes, demotes and removes its members. */
@NullMarked
package dev.covey.master.cluster.membership.quorum;

import org.jspecify.annotations.NullMarked;
