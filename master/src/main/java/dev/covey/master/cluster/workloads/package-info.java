/**
 * The questions that the core asks each kind of workload about the operations on its node (decision 86). Features
 * implement {@link dev.covey.master.cluster.workloads.WorkloadKind}, and plans show their answers. The behaviour itself
 * is in the features' controllers.
 */
@NullMarked
package dev.covey.master.cluster.workloads;

import org.jspecify.annotations.NullMarked;
