/** Elastic clusters: their API, reconciliation, rolling updates, load balancers, bastions and domains. */
@NullMarked
package dev.covey.master.elastic;

import org.jspecify.annotations.NullMarked;
