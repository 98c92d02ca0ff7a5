/**
 * The data directory: everything that a node owns, and the file that says which node it is.
 *
 * <p>A file lock ensures that only one process uses the directory at a time. The directory's format has a version
 * number. A directory of another format is refused and left unchanged.
 */
@NullMarked
package dev.covey.node.directory;

import org.jspecify.annotations.NullMarked;
