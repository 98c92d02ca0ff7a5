/** Elastic clusters whose instances join this cluster as VPN workers (decision 21). */
@NullMarked
package dev.covey.master.elastic.workers;

import org.jspecify.annotations.NullMarked;
