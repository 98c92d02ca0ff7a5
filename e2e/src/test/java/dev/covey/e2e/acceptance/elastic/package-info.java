/** Acceptance tests of elastic clusters and load balancers. */
@NullMarked
package dev.covey.e2e.acceptance.elastic;

import org.jspecify.annotations.NullMarked;
