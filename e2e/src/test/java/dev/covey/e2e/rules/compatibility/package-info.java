/**
 * Compares this build with the samples that releases have left in the folder {@code compatibility}: their stored
 * records, the values that they accepted, their protocol and their API. {@code ClusterSamplesTest} runs their clusters.
 */
@NullMarked
package dev.covey.e2e.rules.compatibility;

import org.jspecify.annotations.NullMarked;
