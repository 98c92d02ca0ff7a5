/**
 * Finds out how the cluster is, from any of its nodes. {@code Observer} asks all masters at once,
 * {@code Diagnosis} draws the conclusions, and {@code covey status}, {@code nodes}, {@code quorum
 * show} and {@code doctor} print parts of that one result. Nothing here changes anything.
 */
@NullMarked
package dev.covey.dist.doctor;

import org.jspecify.annotations.NullMarked;
