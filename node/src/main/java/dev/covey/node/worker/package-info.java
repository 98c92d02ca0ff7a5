/** The HTTPS port of a node that is not a master: health checks and subscriptions. */
@NullMarked
package dev.covey.node.worker;

import org.jspecify.annotations.NullMarked;
