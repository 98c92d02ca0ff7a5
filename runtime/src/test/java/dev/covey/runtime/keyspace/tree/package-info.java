/** Tests of the package of the same name. */
@NullMarked
package dev.covey.runtime.keyspace.tree;

import org.jspecify.annotations.NullMarked;
