/** How a resource says which ports, addresses and host names it uses, and which uses may share one (decision 91). */
@NullMarked
package dev.covey.model.claims;

import org.jspecify.annotations.NullMarked;
