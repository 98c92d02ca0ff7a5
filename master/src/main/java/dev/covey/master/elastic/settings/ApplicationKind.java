package dev.covey.master.elastic.settings;

import dev.covey.master.platform.kinds.OmitsSettings;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.HealthCommand;
import java.util.Locale;
import java.util.Optional;

/**
 * The two kinds of application that users know. Both are stored as elastic clusters, and each offers the part of the
 * {@link ElasticSettings} that has an effect on it (decision 123).
 */
public enum ApplicationKind {
    SERVICE(ServiceSettings.class),
    JOB(JobSettings.class);

    /** The settings of a service. */
    @OmitsSettings(
            names = {"cloud", "job", "cron"},
            parts = ElasticSettings.ElasticVpnSettings.class)
    public record ServiceSettings(@FlattenedFields ElasticSettings all) {}

    /** The settings of a job. */
    @OmitsSettings(
            names = {
                "cloud",
                "job",
                "stateful",
                "hostPorts",
                "aliases",
                "rollout",
                "rebalance",
                "dnsName",
                "protect",
                "restartPolicy"
            },
            parts = {
                ScalingPolicy.class,
                ElasticSpec.ListenerSpec.class,
                LifecyclePolicy.class,
                HealthCommand.class,
                ElasticSettings.BastionSettings.class,
                ElasticSettings.ElasticVpnSettings.class
            })
    public record JobSettings(@FlattenedFields ElasticSettings all) {}

    private final Class<? extends Record> settings;

    ApplicationKind(Class<? extends Record> settings) {
        this.settings = settings;
    }

    /** Returns the kind of a shape; empty for cloud servers and VPN workers. */
    public static Optional<ApplicationKind> of(WorkloadShape shape) {
        return switch (shape) {
            case WorkloadShape.Service _ -> Optional.of(SERVICE);
            case WorkloadShape.Job _ -> Optional.of(JOB);
            case WorkloadShape.CloudServers _, WorkloadShape.VpnWorkers _ -> Optional.empty();
        };
    }

    /** Returns whether a resource is an application of this kind. */
    public boolean includes(Resource<?, ?> resource) {
        return resource.spec() instanceof ElasticClusterSpec elastic
                && of(elastic.definition().shape()).equals(Optional.of(this));
    }

    /** Returns the record that lists its settings. */
    public Class<? extends Record> settings() {
        return settings;
    }

    /** Returns its word in paths, commands and messages. */
    public String noun() {
        return name().toLowerCase(Locale.ROOT);
    }
}
