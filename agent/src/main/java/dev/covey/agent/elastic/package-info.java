/** A worker's part in elastic clusters. Their instances run like any other guest. */
@NullMarked
package dev.covey.agent.elastic;

import org.jspecify.annotations.NullMarked;
