/**
 * Diagnoses the cluster from any node, for {@code covey status} and {@code covey doctor}. {@code ClusterObserver} asks
 * all masters at once, {@code ClusterDiagnosis} draws the conclusions, and {@code covey status}, {@code nodes},
 * {@code quorum show} and {@code doctor} print parts of that one result. Only the doctor's {@code ContainerTrial}
 * changes the machine, for some seconds.
 */
@NullMarked
package dev.covey.node.doctor;

import org.jspecify.annotations.NullMarked;
