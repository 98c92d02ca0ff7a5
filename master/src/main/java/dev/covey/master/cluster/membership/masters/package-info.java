/** Adding, removing and swapping masters, and handing over leadership. */
@NullMarked
package dev.covey.master.cluster.membership.masters;

import org.jspecify.annotations.NullMarked;
