/** Tests of the directory package. */
@NullMarked
package dev.covey.node.directory;

import org.jspecify.annotations.NullMarked;
