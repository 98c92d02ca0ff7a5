package dev.covey.model.cluster;

import dev.covey.model.Copyable;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.SinceLevel;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.CidrBlock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of the cluster that this store belongs to. There is exactly one.
 *
 * @param profileTitle what client applications show above the routes
 * @param supportUrl where users are sent for help; empty for none
 * @param firewallPorts ports that administrators should open; informational
 * @param guestAllowedNetworks the private address ranges that instances may reach, if there are any
 * @param backups the backup destination and schedule
 * @param mail the outgoing mail server
 * @param address the address that follows the active master
 * @param acme the issuer of the masters' public certificate
 * @param electionTimeoutMillis 500 to 30,000, if it was changed; see {@link #electionTimeout}
 * @param nodeTimeoutMillis 12,000 to 300,000, if it was changed; see {@link #nodeTimeout}
 * @param exposure which services are exposed to which clients, if that was changed; see {@link #exposureSettings}
 * @param requireTotp whether every administrator needs a second factor, if that was changed; see {@link #requiresTotp}
 * @param timeZone an IANA name, if it was changed; see {@link #zone}
 * @param failover leases and planned absences, if that was changed; see {@link #failoverSettings}
 * @param operatorAddresses the ranges in which operators may choose floating addresses and networks, if there are any
 * @param branding the seller's additions to subscriptions, if there are any; see {@link #brandingSettings}
 * @param shop the API for shops and the reminders, if they were changed; see {@link #shopSettings}
 */
@Copyable
public record OwnClusterSpec(
        String profileTitle,
        String supportUrl,
        List<Integer> firewallPorts,
        Optional<List<String>> guestAllowedNetworks,
        Optional<BackupSchedule> backups,
        Optional<MailSettings> mail,

        Optional<StableAddress> address,
        Optional<AcmeSettings> acme,
        Optional<Long> electionTimeoutMillis,
        Optional<Long> nodeTimeoutMillis,
        Optional<ExposureSettings> exposure,
        Optional<Boolean> requireTotp,
        Optional<String> timeZone,
        Optional<FailoverSettings> failover,
        Optional<List<String>> operatorAddresses,
        Optional<BrandingSettings> branding,
        @SinceLevel(3) Optional<ShopSettings> shop)
        implements ClusterSpec, Claimant, OwnClusterSpecBuilder.With {

    /** Outlasts the pauses of a busy machine. A crashed leader is replaced without this wait. */
    public static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofSeconds(2);

    /** Also the minimum: it equals the delay before an unresponsive worker's replicas are rescheduled. */
    public static final Duration DEFAULT_NODE_TIMEOUT = Duration.ofSeconds(12);

    /** A node that is known to be slow gets this many times as long as others. */
    public static final int SLOW_NODE_FACTOR = 5;

    public OwnClusterSpec {
        FieldChecks.text("profileTitle", profileTitle, 0, DisplayNames.MAX_LENGTH);
        FieldChecks.text("supportUrl", supportUrl, 0, 255);
        electionTimeoutMillis.ifPresent(millis -> FieldChecks.range("electionTimeoutMillis", millis, 500, 30_000));
        nodeTimeoutMillis.ifPresent(millis -> FieldChecks.range("nodeTimeoutMillis", millis, 12_000, 300_000));
        timeZone.ifPresent(name -> FieldChecks.that(
                ZoneId.getAvailableZoneIds().contains(name), "timeZone", "a name such as Europe/Berlin or UTC", name));
        firewallPorts = List.copyOf(firewallPorts);
        FieldChecks.maxCount("firewallPorts", firewallPorts.size(), 64);
        guestAllowedNetworks =
                guestAllowedNetworks.filter(networks -> !networks.isEmpty()).map(List::copyOf);
        guestAllowedNetworks.ifPresent(networks -> CidrBlock.checkAllowList("guestAllowedNetworks", networks));
        operatorAddresses =
                operatorAddresses.filter(ranges -> !ranges.isEmpty()).map(List::copyOf);
        operatorAddresses.ifPresent(ranges -> CidrBlock.checkAllowList("operatorAddresses", ranges));
    }

    /** Returns the settings of a new cluster. */
    public static OwnClusterSpec initial(String profileTitle) {
        return new OwnClusterSpec(
                profileTitle,
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy with the settings that {@code covey cluster update} changes. */
    public OwnClusterSpec withSettings(
            String title, String url, Optional<Long> electionMillis, Optional<Long> nodeMillis) {
        return with().profileTitle(title)
                .supportUrl(url)
                .electionTimeoutMillis(electionMillis)
                .nodeTimeoutMillis(nodeMillis)
                .build();
    }

    /** Returns a copy that requires a second factor, or does not. */
    public OwnClusterSpec withTotpRequired(boolean required) {
        return withRequireTotp(Optional.of(required));
    }

    /** Returns a copy with other exposure settings. */
    public OwnClusterSpec withExposure(ExposureSettings other) {
        return withExposure(Optional.of(other).filter(settings -> !settings.equals(ExposureSettings.DEFAULT)));
    }

    /** Returns a copy with other settings for leases and planned absences. */
    public OwnClusterSpec withFailover(FailoverSettings other) {
        return withFailover(Optional.of(other).filter(settings -> !settings.equals(FailoverSettings.DEFAULT)));
    }

    /** Returns the settings for leases and planned absences. */
    public FailoverSettings failoverSettings() {
        return failover.orElse(FailoverSettings.DEFAULT);
    }

    /** Returns a copy with other additions to subscriptions. */
    public OwnClusterSpec withBranding(BrandingSettings other) {
        return withBranding(Optional.of(other).filter(settings -> !settings.equals(BrandingSettings.NONE)));
    }

    /** Returns the seller's additions to subscriptions. */
    public BrandingSettings brandingSettings() {
        return branding.orElse(BrandingSettings.NONE);
    }

    /** Returns a copy with other settings for shops. */
    public OwnClusterSpec withShop(ShopSettings other) {
        return withShop(Optional.of(other).filter(settings -> !settings.equals(ShopSettings.DEFAULT)));
    }

    /** Returns the API for shops, and the reminders. */
    public ShopSettings shopSettings() {
        return shop.orElse(ShopSettings.DEFAULT);
    }

    /** Returns the time zone of users' dates and resets. */
    public ZoneId zone() {
        return ZoneId.of(timeZone.orElse("UTC"));
    }

    /** Returns which services the cluster exposes to which clients. */
    public ExposureSettings exposureSettings() {
        return exposure.orElse(ExposureSettings.DEFAULT);
    }

    /** Returns whether every administrator needs a second factor. */
    public boolean requiresTotp() {
        return requireTotp.orElse(false);
    }

    /** Returns how long the leader may be unresponsive before the other masters elect a new one. */
    public Duration electionTimeout() {
        return electionTimeoutMillis.map(Duration::ofMillis).orElse(DEFAULT_ELECTION_TIMEOUT);
    }

    /** Returns how long a node may be unresponsive before it is lost. Session timeouts follow it. */
    public Duration nodeTimeout() {
        return nodeTimeoutMillis.map(Duration::ofMillis).orElse(DEFAULT_NODE_TIMEOUT);
    }

    /** Returns a copy with another backup schedule. */
    public OwnClusterSpec with(BackupSchedule schedule) {
        return withBackups(Optional.of(schedule));
    }

    /** Returns a copy with other mail settings. */
    public OwnClusterSpec with(Optional<MailSettings> other) {
        return withMail(other);
    }

    /** Returns a copy with another stable address. */
    public OwnClusterSpec with(StableAddress other) {
        return withAddress(Optional.of(other).filter(o -> !o.equals(StableAddress.NONE)));
    }

    /** Returns the address that follows the active master. */
    public StableAddress stableAddress() {
        return address.orElse(StableAddress.NONE);
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        var subscriptions = new Claim.Owner(self.key(), "subscriptions");
        var zone = new Claim.Owner(self.key(), "the cluster's DNS zone");
        ExposureSettings shown = exposureSettings();
        List<Claim> claims = new ArrayList<>();
        for (Resource<NodeSpec, NodeStatus> node : others.list(CoreKinds.NODE)) {
            if (shown.needsSubscriptionPort(node.spec())) {
                claims.add(subscriptions.port(node.id(), shown.subscriptionPort(), ClaimUse.SUBSCRIPTIONS));
            }
            // A resolver may listen on the same port at another address.
            stableAddress()
                    .dnsZone()
                    .filter(_ -> node.spec().master())
                    .ifPresent(dns -> claims.addAll(List.of(
                            zone.port(node.id(), dns.port(), ClaimUse.RESERVED).waiting(true),
                            zone.udpPort(node.id(), dns.port(), ClaimUse.RESERVED))));
        }
        shown.urls().stream()
                .filter(url -> url.server().port() == SharedPorts.TLS)
                .forEach(url -> claims.add(subscriptions.hostName(url.server().host(), ClaimUse.SUBSCRIPTIONS)));
        stableAddress()
                .virtualIp()
                .ifPresent(ip -> claims.add(new Claim.Owner(self.key(), "the masters' virtual IP")
                        .addresses("", CidrBlock.parse(ip.address()), ClaimUse.RESERVED)));
        return claims.stream();
    }
}
