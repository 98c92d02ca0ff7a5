package dev.covey.master.guests.networks;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.PrivateSubnet;
import dev.covey.runtime.resource.Resources;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Allocates IP addresses to instances in one network. For one thread. */
public final class IpAddressAllocator {

    private final String network;
    private final PrivateSubnet range;
    private final Set<String> taken = new HashSet<>();

    private IpAddressAllocator(String network, PrivateSubnet range) {
        this.network = network;
        this.range = range;
    }

    /**
     * Creates an allocator that knows the addresses in use.
     *
     * @param network the network's id
     */
    public static IpAddressAllocator of(Resources resources, String network) {
        var found = resources.require(GuestKinds.NETWORK, network);
        IpAddressAllocator allocator =
                new IpAddressAllocator(found.name(), found.spec().subnet());
        resources.complete().list(GuestKinds.INSTANCE).stream()
                .map(Resource::spec)
                .filter(i -> !i.runsInCloud() && i.setting().network().equals(network))
                .forEach(i -> allocator.taken.add(i.setting().address()));
        return allocator;
    }

    /** Reserves the address that an instance had, or else another one. */
    public String again(String address, String instance) {
        boolean inRange =
                IntStream.range(0, range.capacity()).mapToObj(range::address).anyMatch(address::equals);
        return inRange && taken.add(address) ? address : next(instance);
    }

    /**
     * Reserves a free address. The search starts at an offset derived from the instance's id, to avoid reusing an
     * address that a worker may not have released yet.
     */
    public String next(String instance) {
        int room = range.capacity();
        int start = Math.floorMod(instance.hashCode(), room);
        for (int tried = 0; tried < room; tried++) {
            String address = range.address((start + tried) % room);
            if (taken.add(address)) {
                return address;
            }
        }
        throw new ProblemException(new Problem.Conflict(
                "network_full", "Network '%s' has no free address: all of %s are taken.".formatted(network, range)));
    }
}
