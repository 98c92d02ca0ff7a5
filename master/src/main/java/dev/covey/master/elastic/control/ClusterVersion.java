package dev.covey.master.elastic.control;

import dev.covey.model.Copyable;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.HealthCheck;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.SecretBinding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One version in the history of an elastic cluster, in the row {@code e/elastic-version/CLUSTER/NUMBER}.
 *
 * @param member the template without its secrets, whose old values must not outlive their use (decision 53)
 * @param secrets the ids of its secrets, by variable or path
 * @param port the last port of its load balancers; 0 for none
 * @param healthCheck the last one of its load balancers that was not on trial; absent in rows of release 0.1.0
 * @param changes what differs from the last version that was healthy, such as "image"
 * @param rollbackTo the version that it repeats, if a user has rolled back
 * @param healthy whether all instances have had this version and been healthy
 */
@Copyable
@StoredAt(ClusterVersion.PREFIX)
public record ClusterVersion(
        int number,
        Instant createdAt,
        InstanceSpec member,
        Map<String, String> secrets,
        @Setting(byDefault = "0") int port,
        int instancePort,
        Optional<HealthCheck> healthCheck,
        List<String> changes,
        Optional<Integer> rollbackTo,
        boolean healthy,
        Optional<Failure> failure)
        implements ClusterVersionBuilder.With {
    /** The prefix of all these rows. */
    public static final String PREFIX = "e/elastic-version/";

    /** Says why a failed version of a service with data stays. A restore forgets the versions after its backup. */
    public static final String NOT_ROLLED_BACK =
            "It was not rolled back, because the cluster was restored and the data may be newer than the last known version. Deploy a working version.";

    /**
     * Why a version has failed.
     *
     * @param instance id of an instance whose log shows the cause
     * @param node id of the worker that has this log; empty for none
     */
    public record Failure(String message, String instance, String node) {}

    /** Returns the entry for a cluster's current version. */
    static ClusterVersion of(ElasticSpec spec, List<String> changes, Instant now) {
        LaunchSettings setting = spec.member().setting();
        return new ClusterVersion(
                spec.version(),
                now,
                spec.member()
                        .onWorker()
                        .<InstanceSpec>map(container -> container.with(setting.withSecrets(List.of())))
                        .orElse(spec.member()),
                setting.secrets().stream().collect(Collectors.toMap(SecretBinding::target, SecretBinding::secret)),
                spec.listener().port(),
                spec.listener().instancePort(),
                Optional.of(HealthCheck.of(spec.listener())),
                changes,
                spec.rollbackTo(),
                false,
                Optional.empty());
    }
}
