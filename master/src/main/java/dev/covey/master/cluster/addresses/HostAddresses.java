package dev.covey.master.cluster.addresses;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.VirtualIp;
import java.time.Duration;

/**
 * Adds and removes IP addresses on a master's machine. All methods may block for a moment and refuse with a
 * {@link ProblemException}. Safe from any thread.
 */
public interface HostAddresses {

    /**
     * Throws unless this machine has an interface in the address's network, may change it, and no other machine uses
     * the address.
     */
    void check(VirtualIp ip);

    /**
     * Assigns the address with a lifetime after which the kernel removes it.
     *
     * @param lifetime whole seconds
     */
    void hold(VirtualIp ip, Duration lifetime);

    /** Announces the address to the local network. */
    void announce(VirtualIp ip);

    /** Removes the address immediately, if it is assigned. */
    void release(VirtualIp ip);

    /** A machine whose addresses cannot be changed. */
    HostAddresses FIXED = new HostAddresses() {
        @Override
        public void check(VirtualIp ip) {
            throw new ProblemException(
                    new Problem.Conflict("no_virtual_ip", "This machine's addresses cannot be changed."));
        }

        @Override
        public void hold(VirtualIp ip, Duration lifetime) {
            check(ip);
        }

        @Override
        public void announce(VirtualIp ip) {}

        @Override
        public void release(VirtualIp ip) {}
    };
}
