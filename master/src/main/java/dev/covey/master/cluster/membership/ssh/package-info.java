/** Installs Covey on a server over SSH. */
@NullMarked
package dev.covey.master.cluster.membership.ssh;

import org.jspecify.annotations.NullMarked;
