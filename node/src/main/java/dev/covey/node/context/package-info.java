/** What all parts of a running node share: its directory, keys, images, threads and connections to the masters. */
@NullMarked
package dev.covey.node.context;

import org.jspecify.annotations.NullMarked;
