package dev.covey.master.cluster.workloads;

import java.util.List;

/**
 * The workloads of one kind on a node.
 *
 * @param kind What one of them is called.
 * @param names Their names, in alphabetical order.
 * @param leaving Those of them that a drain moves away. It is complete when none is left.
 */
public record WorkloadView(String kind, List<String> names, List<String> leaving, WorkloadOutcomes outcomes) {}
