package dev.covey.master.elastic.settings;

import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.SettingsPatcher;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.SealedSecret;
import dev.covey.model.Setting;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.JobPolicy;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.NetworkAccess;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * The settings of an elastic cluster. The API's requests and the command line's options are derived from this record
 * and its parts. Most parts are stored and shown as they are, so a new field in one of them needs no further code.
 *
 * @param aliases Further host names in its network.
 * @param rollout How instances are replaced after a change, unless a roll-out has settings of its own.
 * @param rebalance Whether instances are moved to keep them spread over zones and workers.
 * @param stopped Whether it runs no instance and no command. It keeps its settings and its volumes.
 * @param dnsName A full DNS name, or a label in Covey's or the cloud's DNS zone; empty for its own name.
 */
public record ElasticSettings(
        @FlattenedFields InstanceTemplate template,
        @FlattenedFields ScalingPolicy scale,
        @FlattenedFields ElasticSpec.ListenerSpec listener,
        @FlattenedFields LifecyclePolicy lifecycle,
        @FlattenedFields JobPolicy jobs,
        @FlattenedFields NetworkAccess access,

        @Setting(byDefault = "[]", option = "--alias", label = "NAME")
        List<String> aliases,

        @Setting(byDefault = "{}") RolloutPolicy rollout,
        @Setting(byDefault = "true") boolean rebalance,
        @Setting(byDefault = "false") boolean stopped,
        @Setting(byDefault = "\"\"", label = "NAME") String dnsName,
        @FlattenedFields BastionSettings bastion,
        @FlattenedFields ElasticVpnSettings vpn) {
    /** Creates and patches these settings. */
    public static final SettingsPatcher<ElasticSettings> PATCHER = new SettingsPatcher<>(ElasticSettings.class);
    /**
     * The SSH bastion of the instances' network.
     *
     * @param createBastion Whether the network gets an SSH bastion.
     * @param bastionImage The bastion's image, which needs OpenSSH; empty for the instances' image.
     * @param bastionPort The worker's port for the bastion; 0 for a free port.
     */
    public record BastionSettings(
            @Setting(byDefault = "false", option = "--bastion")
            boolean createBastion,

            @Setting(byDefault = "\"\"", label = "IMAGE") String bastionImage,

            @Setting(byDefault = "0", min = 0, max = 65535, label = "PORT")
            int bastionPort) {
        /** Returns the settings of an existing cluster. */
        public static BastionSettings of(ElasticSpec spec) {
            return spec.bastion()
                    .map(each ->
                            new BastionSettings(true, each.image(), each.port().orElse(0)))
                    .orElse(new BastionSettings(false, "", 0));
        }

        /** Keeps the port and the host key of an existing bastion, and chooses those of a new one. */
        ElasticSpec.BastionIdentity identity(
                Optional<ElasticSpec.BastionIdentity> before, Resources resources, String row, StoreSealer seals) {
            var known = before.orElseGet(() -> new ElasticSpec.BastionIdentity(
                    new NodePortAllocator(resources).next(row),
                    seals.seal(row, P256Key.generate().pem())));
            return bastionPort == 0 ? known : new ElasticSpec.BastionIdentity(bastionPort, known.hostKey());
        }
    }
    /**
     * The inbounds of a cluster whose instances are VPN workers.
     *
     * @param vpnRoute The route in which each instance, as a worker, gets an inbound; empty for none.
     * @param masquerade The site that these inbounds masquerade as.
     * @param blockTorrents Whether these inbounds block BitTorrent.
     */
    public record ElasticVpnSettings(
            @Setting(byDefault = "\"\"", label = "ROUTE") String vpnRoute,

            @Setting(byDefault = "\"\"", label = "HOST[:PORT]")
            String masquerade,

            @Setting(byDefault = "false") boolean blockTorrents) {
        /** Returns the settings of an existing cluster. */
        public static ElasticVpnSettings of(ElasticSpec spec) {
            return spec.vpn()
                    .map(each -> new ElasticVpnSettings(each.route(), each.masquerade(), each.blockTorrents()))
                    .orElse(new ElasticVpnSettings("", "", false));
        }
    }

    /** Returns the settings of an existing cluster. */
    public static ElasticSettings of(ElasticSpec spec) {
        return new ElasticSettings(
                InstanceTemplate.of(spec),
                spec.scale(),
                spec.listener(),
                spec.lifecycle(),
                spec.jobs(),
                spec.access(),
                spec.aliases(),
                spec.defaultRollout(),
                spec.rebalance(),
                spec.stopped(),
                spec.dnsName(),
                BastionSettings.of(spec),
                ElasticVpnSettings.of(spec));
    }

    /** Returns the settings of a new cluster. */
    public static ElasticSettings created(ObjectNode request, Resources resources) {
        ElasticSettings asked = PATCHER.create(request, resources).refusingIneffective(request);
        boolean hasData = !request.hasNonNull("stateful")
                && asked.scale.maxSize() == 1
                && asked.template.cloud().isEmpty()
                && !asked.servesVpn()
                && !asked.jobs.job()
                && resources
                        .find(GuestKinds.IMAGE, asked.template.image())
                        .spec()
                        .declares()
                        .volumes();
        return hasData ? PATCHER.create(request.deepCopy().put("stateful", true), resources) : asked;
    }

    /** Applies a merge patch. Setting the roll-out's mode resets its canary count. */
    public ElasticSettings patched(ObjectNode patch, Resources resources) {
        ObjectNode complete = patch.deepCopy();
        if (complete.get("rollout") instanceof ObjectNode pace && pace.has("mode") && !pace.has("canary")) {
            pace.put("canary", 0);
        }
        return PATCHER.patch(this, complete, resources).refusingIneffective(patch);
    }

    /** Refuses a request that sets a field of a bastion or of inbounds that the cluster does not have. */
    private ElasticSettings refusingIneffective(ObjectNode request) {
        if (!bastion.createBastion()) {
            String reason = "cannot be set for a cluster without a bastion.";
            FieldChecks.require(
                    !request.has("bastionImage") || bastion.bastionImage().isEmpty(), "bastionImage", reason);
            FieldChecks.require(!request.has("bastionPort") || bastion.bastionPort() == 0, "bastionPort", reason);
        }
        if (!servesVpn()) {
            FieldChecks.require(
                    listener.port() != 0
                            || (request.path("instancePort").asInt(0) == 0
                                    && request.path("healthPath").asString("").isEmpty()
                                    && listener.floatingAddress().isEmpty()),
                    "port",
                    "is required with an instance port, a health path or a floating address.");
            String reason = "cannot be set for a cluster that serves no VPN route.";
            FieldChecks.require(!request.has("masquerade") || vpn.masquerade().isEmpty(), "masquerade", reason);
            FieldChecks.require(!request.has("blockTorrents") || !vpn.blockTorrents(), "blockTorrents", reason);
        }
        return this;
    }

    /**
     * Converts the settings to a specification, or refuses them.
     *
     * @param before the previous specification, whose version is kept if the instance template is unchanged
     * @param base the template whose secret values the settings change
     * @param row the cluster's row, for which secret values are sealed
     */
    public ElasticSpec spec(
            Optional<ElasticSpec> before,
            Optional<InstanceSpec> base,
            UnaryOperator<InstanceSpec> withData,
            Resources resources,
            String row,
            StoreSealer seals) {
        requireWorkerBalancers();
        checkShape(before);
        InstanceSpec asked = template.cloud().isEmpty()
                ? withData.apply(template.onWorkers(
                        base.filter(each -> !each.runsInCloud()), servesVpn(), resources, row, seals))
                : inCloud(before, resources, row, seals);
        FieldChecks.require(!jobs.job() || !template.protect(), "protect", "cannot be set for a job.");
        FieldChecks.require(
                !jobs.job()
                        || asked.onWorker()
                                .filter(each -> InstanceShape.isMachine(resources, each))
                                .isEmpty(),
                "job",
                "needs a container image.");
        // A new template gets the present values of its secrets, also of those that were rolled back.
        InstanceSpec member = before.map(ElasticSpec::member).equals(Optional.of(asked))
                ? asked
                : SecretBindings.current(resources, asked);
        int version = before.map(old -> old.version() + (needsNewInstances(old, member) ? 1 : 0))
                .orElse(1);
        return new ElasticSpec(
                member,
                version,
                scale,
                listener,
                rollout,
                dnsName,
                bastionSpec(
                        resources,
                        member,
                        () -> bastion.identity(
                                before.flatMap(ElasticSpec::bastion).flatMap(ElasticSpec.Bastion::identity),
                                resources,
                                row,
                                seals)),
                vpnSpec(resources),
                lifecycle,
                Optional.empty(),
                rebalance,
                before.flatMap(ElasticSpec::rollbackTo),
                jobs,
                aliases,
                access,
                stopped);
    }

    private void checkShape(Optional<ElasticSpec> before) {
        FieldChecks.require(
                before.map(old -> (old.shape() instanceof WorkloadShape.Job) == jobs.job())
                        .orElse(true),
                "job",
                "cannot be changed, and only a job has a schedule. Create a new service or job instead.");
        FieldChecks.require(
                scale.maxSize() == 1 || !(template.stateful() || jobs.job()),
                "maxSize",
                jobs.job()
                        ? "must be 1 for a job."
                        : "must be 1 for a stateful service, such as one with volumes or host ports.");
        FieldChecks.require(
                listener.port() != 0 || servesVpn() || scale.metric() == ScalingPolicy.Metric.CPU,
                "scaleBy",
                "must be cpu for a service without a port.");
        for (PublishedPort port : template.hostPorts()) {
            FieldChecks.require(!jobs.job(), "hostPorts", "cannot be set for a job.");
            FieldChecks.require(
                    port.usesUdp() || port.outside() != listener.port(),
                    "hostPorts",
                    "cannot have port %d, on which the load balancers listen.".formatted(port.outside()));
        }
        if (!jobs.cron().isEmpty()) {
            CronSchedule.check(jobs.cron());
        }
    }

    /** A container publishes its port when it is created. */
    private boolean needsNewInstances(ElasticSpec old, InstanceSpec member) {
        return !old.member().equals(member)
                || (old.shape() instanceof WorkloadShape.Application
                        && old.listener().instancePort() != listener.instancePort());
    }

    boolean servesVpn() {
        return !vpn.vpnRoute().isEmpty();
    }

    /** Refuses the settings of load balancers on workers for a cluster that has no such load balancers. */
    private void requireWorkerBalancers() {
        if (template.cloud().isEmpty() && !servesVpn()) {
            return;
        }
        template.requireNoContainerSettings("cannot be set in a cloud or for a cluster that serves a VPN route.");
        FieldChecks.require(!stopped, "stopped", "cannot be set in a cloud or for a cluster that serves a VPN route.");
        String field = template.cloud().isEmpty() ? "vpnRoute" : "cloud";
        FieldChecks.require(
                listener.clients().equals(ClientPolicy.DEFAULT),
                field,
                "cannot be combined with a request, response or idle timeout, a connection limit per client or trusted"
                        + " proxies, which apply to load balancers on workers.");
        FieldChecks.require(
                listener.backend().equals(BackendPolicy.DEFAULT)
                        && listener.floatingAddress().isEmpty(),
                field,
                "cannot be combined with a floating address, sticky sessions, the PROXY protocol, HTTP/2, compression,"
                        + " an access log or health check settings other than the path,"
                        + " which apply to load balancers on workers.");
    }

    private InstanceSpec inCloud(Optional<ElasticSpec> before, Resources resources, String row, StoreSealer seals) {
        LaunchSettings old = before.map(spec -> spec.member().setting()).orElse(LaunchSettings.NONE);
        Optional<SealedSecret> userData = template.launch().sealedUserData(old, row, seals);
        FieldChecks.require(
                scale.maxSize() == scale.minSize() || scale.metric() != ScalingPolicy.Metric.REQUESTS,
                "scaleBy",
                "must be cpu or connections:N in a cloud, whose load balancer does not count requests.");
        FieldChecks.require(
                !servesVpn() || userData.isEmpty(),
                "userData",
                "cannot be set for a cloud cluster that serves a VPN route.");
        return template.inCloud(userData, CpuReportingPolicy.choose(this, userData, before), resources);
    }

    private Optional<ElasticSpec.Vpn> vpnSpec(Resources resources) {
        if (!servesVpn()) {
            return Optional.empty();
        }
        FieldChecks.require(
                scale.metric() == ScalingPolicy.Metric.CPU,
                "scaleBy",
                "must be cpu for a cluster that serves a VPN route.");
        FieldChecks.require(
                template.launch().command().isEmpty(),
                "command",
                "cannot be set for a cluster that serves a VPN route.");
        OutboundPolicy.checkField("masquerade", vpn.masquerade());
        String route = resources.find(VpnKinds.ROUTE, vpn.vpnRoute()).id();
        return Optional.of(new ElasticSpec.Vpn(route, vpn.masquerade(), vpn.blockTorrents()));
    }

    private Optional<ElasticSpec.Bastion> bastionSpec(
            Resources resources, InstanceSpec member, Supplier<ElasticSpec.BastionIdentity> identity) {
        if (!bastion.createBastion()) {
            return Optional.empty();
        }
        String image = bastion.bastionImage().isEmpty() ? member.image() : bastion.bastionImage();
        if (member.runsInCloud()) {
            CloudSpec cloud = resources
                    .require(ElasticKinds.CLOUD, member.setting().cloud())
                    .spec();
            FieldChecks.require(
                    !cloud.publicNetwork().isEmpty(),
                    "createBastion",
                    "cannot be used in a cloud that was added without a public network.");
        } else {
            image = ImageChecks.requireComplete(resources, image).id();
        }
        int port = bastion.bastionPort();
        return Optional.of(new ElasticSpec.Bastion(
                image,
                port == 0 ? OptionalInt.empty() : OptionalInt.of(port),
                member.runsInCloud() ? Optional.empty() : Optional.of(identity.get())));
    }
}
