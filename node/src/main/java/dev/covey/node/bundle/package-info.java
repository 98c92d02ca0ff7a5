/** Builds the package and install script that new machines get from a master by download or over SSH. */
@NullMarked
package dev.covey.node.bundle;

import org.jspecify.annotations.NullMarked;
