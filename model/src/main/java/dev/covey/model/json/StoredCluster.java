package dev.covey.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.AcmeSettings;
import dev.covey.model.BackupSchedule;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ElasticClusterSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.FieldChecks;
import dev.covey.model.LinkedClusterSpec;
import dev.covey.model.MailSettings;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.RemoteCluster;
import dev.covey.model.StableAddress;
import dev.covey.model.WebhookSettings;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The stored form of every {@link ClusterSpec}; see {@link StoredFormats}. */
record StoredCluster(
        boolean self,
        String profileTitle,
        String supportUrl,
        List<Integer> firewallPorts,
        Optional<BackupSchedule> backups,
        Optional<MailSettings> mail,
        Optional<WebhookSettings> webhook,
        Optional<StableAddress> address,
        Optional<AcmeSettings> acme,
        Optional<RemoteCluster> remote,
        Optional<ElasticSpec> elastic,
        Optional<Long> electionTimeoutMillis,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> nodeTimeoutMillis) {

    /** Stored for an absent port of a VPN cluster, because older masters require a valid one. */
    private static final OptionalInt ABSENT_PORT = OptionalInt.of(1);

    record StoredBastion(String image, int port) {
        private static final int ANY_PORT = 0;

        static StoredBastion of(ElasticSpec.Bastion bastion) {
            return new StoredBastion(bastion.image(), bastion.port().orElse(ANY_PORT));
        }

        ElasticSpec.Bastion toSpec() {
            return new ElasticSpec.Bastion(image, port == ANY_PORT ? OptionalInt.empty() : OptionalInt.of(port));
        }
    }

    static StoredCluster of(ClusterSpec spec) {
        OwnClusterSpec settings = switch (spec) {
            case OwnClusterSpec own -> own;
            case LinkedClusterSpec _, ElasticClusterSpec _ -> OwnClusterSpec.initial("");
        };
        return new StoredCluster(
                spec instanceof OwnClusterSpec,
                settings.profileTitle(),
                settings.supportUrl(),
                settings.firewallPorts(),
                settings.backups(),
                settings.mail(),
                settings.webhook(),
                settings.address(),
                settings.acme(),
                spec.remote(),
                spec.elastic().map(e -> mapVpnPorts(e, port -> port.isEmpty() ? ABSENT_PORT : port)),
                settings.electionTimeoutMillis(),
                settings.nodeTimeoutMillis());
    }

    ClusterSpec toSpec() {
        long kinds = Stream.of(self, remote.isPresent(), elastic.isPresent())
                .filter(is -> is)
                .count();
        FieldChecks.that(kinds == 1, "self", "exactly one of self, remote and elastic", kinds);
        if (remote.isPresent()) {
            return new LinkedClusterSpec(remote.get());
        }
        if (elastic.isPresent()) {
            return new ElasticClusterSpec(
                    mapVpnPorts(elastic.get(), port -> port.equals(ABSENT_PORT) ? OptionalInt.empty() : port));
        }
        return new OwnClusterSpec(
                profileTitle,
                supportUrl,
                firewallPorts,
                backups,
                mail,
                webhook,
                address,
                acme,
                electionTimeoutMillis,
                nodeTimeoutMillis);
    }

    private static ElasticSpec mapVpnPorts(ElasticSpec spec, UnaryOperator<OptionalInt> mapping) {
        if (spec.vpn().isEmpty()) {
            return spec;
        }
        ElasticSpec.ListenerSpec old = spec.listener();
        ElasticSpec.ListenerSpec mapped = new ElasticSpec.ListenerSpec(
                mapping.apply(old.port()),
                mapping.apply(old.inside()),
                old.protocol(),
                old.healthPath(),
                old.tlsPort(),
                old.onlyTls(),
                old.drainSeconds(),
                old.clients());
        return new ElasticSpec(
                spec.member(),
                spec.version(),
                spec.scale(),
                mapped,
                spec.rollout(),
                spec.dnsName(),
                spec.bastion(),
                spec.vpn());
    }
}
