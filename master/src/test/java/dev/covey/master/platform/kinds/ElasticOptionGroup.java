package dev.covey.master.platform.kinds;

import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.JobPolicy;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.ScalingPolicy;
import java.util.List;
import java.util.stream.Stream;

/** The groups of options in the help of services, jobs and elastic clusters, in their order. */
enum ElasticOptionGroup {
    CONTAINER("Container", ""),
    DATA("Data and placement", "volumes|files|protect|stateful|together|zone|rebalance"),
    NETWORK(
            "Network",
            "backendNetwork|networkGroups|internalOnly|aliases|dnsName|hostPorts|keypair",
            ElasticSettings.BastionSettings.class),
    BALANCER("Load balancer", "", ElasticSpec.ListenerSpec.class, ClientPolicy.class, BackendPolicy.class),
    HEALTH("Health checks", "health.*|(startup|unhealthy)TimeoutSeconds"),
    SCALING("Scaling", "stopped", ScalingPolicy.class),
    UPDATES("Updates", "rollout", LifecyclePolicy.class),
    RUNS("Runs", "", JobPolicy.class),
    CLOUD("Cloud and VPN", "cloud", ElasticSettings.ElasticVpnSettings.class);

    private final String heading;
    private final String names;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Class<?>> parts;

    ElasticOptionGroup(String heading, String names, Class<?>... parts) {
        this.heading = heading;
        this.names = names;
        this.parts = List.of(parts);
    }

    /** Returns the group that names the setting, or else its record. All other settings are the container's. */
    static ElasticOptionGroup of(SettingField field) {
        return Stream.concat(
                        Stream.of(values()).filter(group -> field.name().matches(group.names)),
                        Stream.of(values())
                                .filter(group ->
                                        group.parts.contains(field.component().getDeclaringRecord())))
                .findFirst()
                .orElse(CONTAINER);
    }

    String heading() {
        return heading;
    }
}
