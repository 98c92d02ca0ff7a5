/**
 * {@code covey demo}: a real cluster on one machine, with traffic, and a tour that breaks it (decision 75).
 *
 * <p>The nodes are ordinary processes of the program, and know nothing of the demo. This package is their operator,
 * their users and their internet, and uses only the command line and the API. {@code bin/covey-demo} does the work with
 * namespaces and processes.
 *
 * <p>As root, the thread of the command moves to a network namespace of its own, which the threads and processes that
 * it starts inherit. Virtual threads would not inherit it, so everything here runs on platform threads.
 */
@NullMarked
package dev.covey.node.demo;

import org.jspecify.annotations.NullMarked;
