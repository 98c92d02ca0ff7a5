/** Versions of Covey, the feature level that holds new features back in an upgrade, and the epochs of the data. */
@NullMarked
package dev.covey.master.platform.version;

import org.jspecify.annotations.NullMarked;
