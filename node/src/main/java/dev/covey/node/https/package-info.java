/** Certificates and ACME challenges for the HTTPS ports of masters and workers. */
@NullMarked
package dev.covey.node.https;

import org.jspecify.annotations.NullMarked;
