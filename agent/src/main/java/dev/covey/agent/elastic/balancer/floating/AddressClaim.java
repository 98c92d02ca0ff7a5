package dev.covey.agent.elastic.balancer.floating;

import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.MemberStatus;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * This worker's bid to hold one floating address. It combines all of the worker's load balancers that use the address.
 *
 * @param priority the VRRP priority. The worker that serves more clusters wins. In a tie, the current holder keeps the
 *     address
 * @param ports the worker holds the address only while one of these ports is open
 * @param withdrawn whether all its load balancers are being drained
 * @param predecessor the IP address of a worker that still finishes connections; empty for none
 */
record AddressClaim(int priority, List<Integer> ports, boolean withdrawn, String predecessor) {

    /** 255 is reserved for the owner of an address (RFC 9568, 5.2.4). */
    private static final int MAX_PRIORITY = 254;

    /** Sums up load balancers that name the same address. */
    static AddressClaim of(List<BalancerItem> balancers, Function<BalancerItem, ItemStatus> statusOf) {
        List<BalancerItem> inService = balancers.stream()
                .filter(each -> !each.getFloating().getWithdrawn())
                .toList();
        List<ItemStatus> active = inService.stream()
                .map(statusOf)
                .filter(status -> status.getState() == ItemStatus.State.ACTIVE)
                .toList();
        long healthy = active.stream()
                .filter(status -> status.getMembersList().stream().anyMatch(MemberStatus::getUp))
                .count();
        return new AddressClaim(
                (int) Math.min(MAX_PRIORITY, (active.isEmpty() ? 1 : 2) + healthy),
                balancers.stream()
                        .filter(each -> !each.getClosing())
                        .flatMap(AddressClaim::portsOf)
                        .filter(port -> port != 0)
                        .distinct()
                        .sorted()
                        .toList(),
                inService.isEmpty(),
                inService.stream()
                        .map(each -> each.getFloating().getPredecessor())
                        .filter(host -> !host.isEmpty())
                        .findFirst()
                        .orElse(""));
    }

    private static Stream<Integer> portsOf(BalancerItem balancer) {
        return Stream.of(
                balancer.getPort(), balancer.getTlsPort(), balancer.getSite().getHttpPort());
    }
}
