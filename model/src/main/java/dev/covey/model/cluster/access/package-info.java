/** The records of administrators, their roles, sessions and tokens. */
@NullMarked
package dev.covey.model.cluster.access;

import org.jspecify.annotations.NullMarked;
