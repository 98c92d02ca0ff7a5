package dev.covey.master.cluster.addresses;

import dev.covey.runtime.control.Effect;
import java.util.List;

/**
 * Sets the addresses of a DNS name, or deletes the name if there are none.
 *
 * @param row that stands for it
 * @param addresses literal ones, IPv4 and IPv6
 * @param epoch of the reign that wants it
 * @param number of the update, higher than that of any before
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
