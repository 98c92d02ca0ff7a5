package dev.covey.master.elastic.projects;

import dev.covey.master.guests.instances.HostFolderRules;
import dev.covey.master.guests.networks.SharedNetworks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Describes what a project reaches outside itself, for its plan.
 *
 * @param resources as they are after the deploy
 */
record ProjectReach(ProjectTarget target, Resources resources) {
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        var shared = new SharedNetworks(resources, target.owned(resources).network()).foreignByName();
        shared.forEach((name, others) -> notes.add("The network '%s' is shared with %s."
                .formatted(
                        name,
                        others.stream().map(other -> "'" + other.name() + "'").collect(Collectors.joining(", ")))));

        Set<String> unshared = new TreeSet<>();
        for (var service : target.definition().services()) {
            ElasticSpec spec = target.existing(resources, service.name())
                    .orElseThrow()
                    .spec()
                    .definition();
            unshared.addAll(spec.access().externalNetworks());
            WorkerInstanceSpec template = spec.member().onWorker().orElseThrow();
            var folders = new HostFolderRules(resources, template.options().mountedFolders());
            if (!folders.folders().isEmpty()) {
                notes.add(
                        "Service '%s' stays on worker '%s' for %s. That data is not protected: Covey neither backs it up nor replicates it."
                                .formatted(
                                        service.name(),
                                        resources
                                                .require(
                                                        CoreKinds.NODE,
                                                        template.placement().node())
                                                .name(),
                                        folders.describe()));
            }
        }
        unshared.removeAll(shared.keySet());
        unshared.forEach(name -> notes.add(
                "No other project has the external network '%s' yet. It is shared once one is deployed with it."
                        .formatted(name)));
        return notes;
    }
}
