/** The cluster's overall state and warnings, and the endpoints that report health. */
@NullMarked
package dev.covey.master.cluster.status;

import org.jspecify.annotations.NullMarked;
