/** Names the products, and runs the API and, on the active master, the leader term. */
@NullMarked
package dev.covey.master.wiring;

import org.jspecify.annotations.NullMarked;
