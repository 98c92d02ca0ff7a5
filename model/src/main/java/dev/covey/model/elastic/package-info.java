/**
 * The records of elastic clusters, load balancers, domains and clouds. {@link dev.covey.model.elastic.ElasticKinds}
 * declares their kinds.
 */
@NullMarked
package dev.covey.model.elastic;

import org.jspecify.annotations.NullMarked;
