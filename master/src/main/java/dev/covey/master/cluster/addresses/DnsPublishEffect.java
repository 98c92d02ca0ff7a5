package dev.covey.master.cluster.addresses;

import dev.covey.runtime.control.Effect;
import java.util.List;

/**
 * Sets the addresses of a DNS name, or deletes the name if there are none.
 *
 * @param row the key of the row that tracks this update
 * @param addresses IPv4 and IPv6 addresses, not host names
 * @param epoch the epoch of the leader term that requests the update
 * @param number the update's sequence number, which is higher than that of any earlier update
 */
public record DnsPublishEffect(String row, String name, List<String> addresses, String epoch, long number)
        implements Effect {

    /** Copies the list. */
    public DnsPublishEffect {
        addresses = List.copyOf(addresses);
    }

    @Override
    public String id() {
        return "dns-name %s %s %d".formatted(name, epoch, number);
    }

    /** Returns the fencing TXT value that makes the server reject stale updates. */
    String mark() {
        return "covey epoch=%s update=%d".formatted(epoch, number);
    }
}
