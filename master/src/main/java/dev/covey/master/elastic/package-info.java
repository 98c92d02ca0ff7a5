/**
 * Elastic clusters. Start with {@link dev.covey.master.elastic.ElasticProduct}, which plugs the packages below into the
 * core. The other classes here answer the questions that the core asks every product.
 */
@NullMarked
package dev.covey.master.elastic;

import org.jspecify.annotations.NullMarked;
