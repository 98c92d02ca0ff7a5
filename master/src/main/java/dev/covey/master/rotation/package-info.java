/**
 * Rotates node keys, certificates and the cluster CA without closing connections. A node that is
 * offline meanwhile is recognized by its pinned key when it returns.
 */
@NullMarked
package dev.covey.master.rotation;

import org.jspecify.annotations.NullMarked;
