/** Addresses, networks and DNS names, with their parsing and validation. */
@NullMarked
package dev.covey.model.net;

import org.jspecify.annotations.NullMarked;
