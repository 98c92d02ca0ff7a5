/** Installs Covey on a server over SSH. */
@NullMarked
package dev.covey.master.membership.ssh;

import org.jspecify.annotations.NullMarked;
