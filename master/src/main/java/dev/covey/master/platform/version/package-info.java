/** Versions of Covey, and the feature level that holds new features back during an upgrade. */
@NullMarked
package dev.covey.master.platform.version;

import org.jspecify.annotations.NullMarked;
