/** Builds a master from its parts: keys, certificates, the control plane and the API. */
@NullMarked
package dev.covey.node.master;

import org.jspecify.annotations.NullMarked;
