package dev.covey.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cluster: this one, one that lives on other servers and is shown here, or an elastic one, whose
 * workers are instances.
 *
 * @param self true for the cluster that this store belongs to; exactly one
 * @param profileTitle what client applications show above the routes
 * @param supportUrl where users are sent for help; empty for none
 * @param firewallPorts ports that administrators should open, for show
 * @param backups where and when this cluster is saved, if it is
 * @param mail how it sends mail, if it does
 * @param webhook who is told of events by HTTP, if anybody is
 * @param address where it is reached whichever master is active, if that was set up
 * @param acme where its masters' public certificate comes from, if it has one
 * @param remote how it is asked, if it is linked; everything else is on its own masters then
 * @param elastic what it consists of, if it is elastic
 * @param electionTimeoutMillis 500 to 30,000, if it was changed; see {@link #electionTimeout}
 */
public record ClusterSpec(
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
        Optional<Long> electionTimeoutMillis)
        implements Spec {

    /** Outlasts the pauses of a busy machine. A crashed leader is replaced without this wait. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(2);

    public ClusterSpec {
        Check.text("profileTitle", profileTitle, 0, 63);
        Check.text("supportUrl", supportUrl, 0, 255);
        electionTimeoutMillis.ifPresent(
                millis -> Check.range("electionTimeoutMillis", millis, 500, 30_000));
        firewallPorts = List.copyOf(firewallPorts);
        Check.most("firewallPorts", firewallPorts.size(), 64);
        Check.that(
                Stream.of(self, remote.isPresent(), elastic.isPresent()).filter(is -> is).count()
                        == 1,
                "self",
                "this cluster, a linked cluster or an elastic cluster",
                "several of these");
    }

    /** One that is not saved as yet, and sends no mail. */
    public static ClusterSpec first(String profileTitle) {
        return bare(true, profileTitle, Optional.empty(), Optional.empty());
    }

    /** One that lives elsewhere. */
    public static ClusterSpec linked(RemoteCluster remote) {
        return bare(false, "", Optional.of(remote), Optional.empty());
    }

    /** One whose workers are instances. */
    public static ClusterSpec elastic(ElasticSpec elastic) {
        return bare(false, "", Optional.empty(), Optional.of(elastic));
    }

    private static ClusterSpec bare(
            boolean self,
            String title,
            Optional<RemoteCluster> remote,
            Optional<ElasticSpec> elastic) {
        return new ClusterSpec(
                self,
                title,
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                remote,
                elastic,
                Optional.empty());
    }

    /** The same with the settings that {@code covey cluster update} changes. */
    public ClusterSpec withSettings(String title, String url, Optional<Long> timeoutMillis) {
        return new ClusterSpec(
                self,
                title,
                url,
                firewallPorts,
                backups,
                mail,
                webhook,
                address,
                acme,
                remote,
                elastic,
                timeoutMillis);
    }

    /** Returns how long the leader may be silent before the other masters elect a new one. */
    public Duration electionTimeout() {
        return electionTimeoutMillis.map(Duration::ofMillis).orElse(DEFAULT_ELECTION_TIMEOUT);
    }

    /** The same, saved otherwise. */
    public ClusterSpec with(BackupSchedule schedule) {
        return set(Optional.of(schedule), mail, webhook, address, acme);
    }

    /** The same with other settings for mail. */
    public ClusterSpec with(Optional<MailSettings> other) {
        return set(backups, other, webhook, address, acme);
    }

    /** The same with somebody else told of events, or nobody. */
    public ClusterSpec withWebhook(Optional<WebhookSettings> other) {
        return set(backups, mail, other, address, acme);
    }

    /** The same with a public certificate from elsewhere, or none. */
    public ClusterSpec withAcme(Optional<AcmeSettings> other) {
        return set(backups, mail, webhook, address, other);
    }

    /** The same, reached otherwise. */
    public ClusterSpec with(StableAddress other) {
        return set(
                backups,
                mail,
                webhook,
                Optional.of(other).filter(o -> !o.equals(StableAddress.NONE)),
                acme);
    }

    private ClusterSpec set(
            Optional<BackupSchedule> saved,
            Optional<MailSettings> mailed,
            Optional<WebhookSettings> told,
            Optional<StableAddress> reached,
            Optional<AcmeSettings> certified) {
        return new ClusterSpec(
                self,
                profileTitle,
                supportUrl,
                firewallPorts,
                saved,
                mailed,
                told,
                reached,
                certified,
                remote,
                elastic,
                electionTimeoutMillis);
    }

    /** Where it is reached whichever master is active. */
    public StableAddress reached() {
        return address.orElse(StableAddress.NONE);
    }
}
