/**
 * Installs Covey on bare servers over SSH. Only this package uses the SSH library.
 *
 * <p>A server needs only an SSH login with root or sudo; the program, Java runtime and VPN core are
 * uploaded. The host key is confirmed and pinned before logging in. Credentials stay in memory for
 * one attempt. A failed installation is rolled back.
 */
@NullMarked
package dev.covey.master.provision;

import org.jspecify.annotations.NullMarked;
