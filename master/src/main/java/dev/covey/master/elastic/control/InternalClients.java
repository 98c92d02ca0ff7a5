package dev.covey.master.elastic.control;

import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.groups.DrainState;
import dev.covey.model.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Makes a member's drain also wait for clients that connected through the cluster's name in its private network. No
 * load balancer sees those connections. The drain's time-out still bounds the wait.
 */
record InternalClients(OwnedResources all, DrainState drains, InstanceLoadSource loads) {

    /** By then the workers send no new connections, and a heartbeat carries a sample that was taken afterwards. */
    private static final Duration SAMPLE_DELAY = Duration.ofSeconds(8);

    /** Returns the members, of which those that may still have such clients are not idle. */
    List<ElasticMember> applyTo(List<ElasticMember> members) {
        Set<String> inNetwork = all.members().stream()
                .filter(each -> !each.spec().setting().network().isEmpty())
                .map(Resource::id)
                .collect(Collectors.toSet());
        return members.stream()
                .map(each -> inNetwork.contains(each.id()) && mayHaveClients(each) ? each.asBusy() : each)
                .toList();
    }

    /** A new active master has no samples yet, which does not mean that there are no clients. */
    private boolean mayHaveClients(ElasticMember member) {
        return member.leaving()
                .or(() -> Optional.ofNullable(drains.suspended().get(member.id())))
                .map(since -> since.isAfter(member.routersInTouchSince()) ? since : member.routersInTouchSince())
                .filter(since -> loads.clients(member.worker(), member.id())
                        .filter(sample -> sample.amount() == 0 && !sample.at().isBefore(since.plus(SAMPLE_DELAY)))
                        .isEmpty())
                .isPresent();
    }
}
