/**
 * Tests which TCP ports of other nodes accept connections from this machine. Masters and the
 * command line use the same probe; the doctor compares their results.
 */
@NullMarked
package dev.covey.master.connectivity;

import org.jspecify.annotations.NullMarked;
