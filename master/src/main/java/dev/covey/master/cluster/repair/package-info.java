/**
 * Lists the rows that a master cannot decode, and lets an administrator replace or delete them. Until then, the readers
 * of the store work around them (decision 106).
 */
@NullMarked
package dev.covey.master.cluster.repair;

import org.jspecify.annotations.NullMarked;
