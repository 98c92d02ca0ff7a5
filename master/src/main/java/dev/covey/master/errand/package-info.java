/**
 * On-demand requests to a single node, such as logs, exec and image pulls. A request travels over
 * the agent's session and is answered on a separate stream; it is never stored.
 */
@NullMarked
package dev.covey.master.errand;

import org.jspecify.annotations.NullMarked;
