/** The API for reading clusters, for changing the settings of this one, and for adding and removing linked ones. */
@NullMarked
package dev.covey.master.cluster.settings;

import org.jspecify.annotations.NullMarked;
