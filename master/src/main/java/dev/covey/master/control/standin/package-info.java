/** Replaces a master that has been lost too long with a worker marked as a stand-in. */
@NullMarked
package dev.covey.master.control.standin;

import org.jspecify.annotations.NullMarked;
