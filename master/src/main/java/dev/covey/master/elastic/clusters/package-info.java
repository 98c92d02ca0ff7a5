/** The API and the commands for elastic clusters. */
@NullMarked
package dev.covey.master.elastic.clusters;

import org.jspecify.annotations.NullMarked;
