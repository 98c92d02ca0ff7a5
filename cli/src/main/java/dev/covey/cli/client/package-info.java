/** The command line's REST client: finding a master, TLS, requests and responses. */
@NullMarked
package dev.covey.cli.client;

import org.jspecify.annotations.NullMarked;
