/** The API for reading clusters, for changing this cluster's settings, and for adding and removing linked clusters. */
@NullMarked
package dev.covey.master.cluster.settings;

import org.jspecify.annotations.NullMarked;
