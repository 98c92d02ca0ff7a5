package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.ResourceColumns;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.ValueFormat;
import java.util.List;
import java.util.Set;

/**
 * Chooses what the {@code show} subcommands of clusters, services and jobs print. An elastic cluster has little in
 * common with one made of nodes.
 */
public final class ClusterSummary {

    /** The columns that would show a job's unused defaults. */
    private static final Set<String> NOT_FOR_JOBS = Set.of(
            "Size",
            "Runs in",
            "Updates",
            "Scaling",
            "Fixed size",
            "Rollout",
            "Rollout state",
            "Timeouts",
            "Health check");

    private ClusterSummary() {}

    /** Returns the columns for a cluster. {@code ApiFieldNamesTest} checks their fields against the API. */
    public static ResourceColumns of(Api.Cluster cluster) {
        return new ResourceColumns(List.of(
                        Column.of("Name", "name"),
                        Column.of("State", "status.state"),
                        Column.of("Why", "status.why"),
                        Column.of("Warnings", "status.warnings")))
                .and(
                        cluster.hasElastic()
                                ? elastic().stream()
                                        .filter(column ->
                                                !cluster.elastic().job() || !NOT_FOR_JOBS.contains(column.heading()))
                                        .toList()
                                : ofNodes());
    }

    private static List<Column> ofNodes() {
        return List.of(
                Column.of("Nodes", "counts", "masters {masters}, workers {workers}"),
                Column.of("VPN", "counts", "inbounds {inbounds}, routes {routes}, users {users}, online {online}"),
                Column.of(
                        "Linked cluster",
                        "link",
                        "{reached:reachable/unreachable}[ at {addresses}][, last seen {seenAt:date}]"),
                Column.of("Deleted", "deletion", "{at:date}[ by {by}]"),
                Column.of("Backup", "deletion", "{backup}[ on {node}]"),
                Column.of("Restore with", "deletion.restoreCommand"),
                Column.of("Virtual IP", "address.virtualIp", "{address}[, held by {heldBy}][: {problem}]"),
                Column.of("DNS name", "address.dnsName", "{name}[ ({addresses})][: {problem}]"),
                Column.of("DNS zone", "address.dnsZone.name"),
                Column.of("Load balancer", "address.balancer"),
                Column.of("Certificate", "acme", "{names}[, expires {expiresAt:date}][: {problem}]"),
                Column.of("CA digest", "caDigest"),
                Column.of("Mail to", "mail.to"),
                Column.of("Profile title", "profileTitle"),
                Column.of("Support URL", "supportUrl"),
                Column.of("Default language", "defaultLanguage"),
                Column.of("Announcement", "announcement"),
                Column.of("Custom headers", "subscriptionHeaders"),
                Column.of("Shop API", "shopApi"),
                Column.of("Expiry reminders", "expiryReminders"),
                Column.of("Subscription URLs", "subscriptionUrls"),
                Column.of("Subscription port", "subscriptionPort"),
                Column.of("Console networks", "consoleNetworks"),
                Column.of("Trusted proxies", "trustedProxies"),
                Column.of("Time zone", "timeZone"),
                Column.of("Guests reach", "guestAllowedNetworks"),
                Column.of("Operator addresses", "operatorAddresses"),
                Column.text(
                        "Timeouts",
                        "election {electionTimeoutMillis} ms, node {nodeTimeoutMillis} ms, singleton lease {singletonLeaseMillis} ms, restart {restartTimeoutMillis} ms"),
                Column.of("Shutdown policy", "shutdownPolicy"));
    }

    private static List<Column> elastic() {
        return List.of(
                Column.of("Size", "elastic", "{healthy} healthy of {size} desired (min {minSize}, max {maxSize})"),
                Column.of(
                        "Load balancers",
                        "elastic.balancers",
                        "{address} port {port}[ on {nodeName}], {serves:serving/not serving}[: {why}]"),
                Column.text(
                        "Floating address",
                        "{elastic.floatingAddress}[, held by {elastic.floating.heldBy}][: {elastic.floating.problem}]"),
                Column.of("Host ports", "elastic.hostPorts", "[{address}:]{outside}:{inside}/{protocol}"),
                Column.of("Domains", "elastic.domains", "{name}[, expires {expiresAt:date}][: {why}]"),
                Column.of("DNS name", "elastic.dnsName"),
                Column.of("Published as", "elastic.publishedName"),
                Column.of("Stack", "elastic.stack", "{name}[ ({id})]"),
                Column.of("Internal names", "elastic.internalNames"),
                Column.of("Bastion", "elastic.bastion", "{state}[, {address} port {port}]"),
                Column.of(
                        "Instances",
                        "elastic.instances",
                        "{name} {state}[ on {nodeName}][ at {address}], {healthy:healthy/not healthy}"
                                + "[, {current:/outdated}][, {leaving:leaving/}][: {why}]"),
                Column.of("Runs in", "elastic.cloudName").orElse("your workers"),
                Column.of("Image", "elastic.imageName"),
                Column.of("Version", "elastic.version"),
                Column.of(
                        "Rollout state",
                        "elastic.rolloutStatus",
                        "{phase}, version {version}, {updated} of {desired} updated[, deadline {deadline:date}]"),
                Column.of("Flavor", "elastic.flavorName"),
                Column.text("Resources", "{elastic:size}"),
                Column.of("Reserved memory", "elastic.memoryReservationBytes", ValueFormat.CAPACITY),
                Column.of("Host folders", "elastic.hostFolders"),
                Column.of("External networks", "elastic.externalNetworks"),
                Column.text("Command", "{elastic.command:words}"),
                Column.of("Environment", "elastic.environment"),
                Column.of("Secrets", "elastic.secrets"),
                Column.of("Volumes", "elastic.volumes", "{name} at {path}[, {readOnly:read-only/}]"),
                Column.text("Updates", "{elastic.stateful:in place/}"),
                Column.text("Job", "{elastic.job:yes/}[, at {elastic.cron}][, next {elastic.nextRunAt:date}]"),
                Column.of("Health command", "elastic.healthCommand"),
                Column.of(
                        "Scaling",
                        "elastic",
                        "by {scaleBy}, out above {scaleOutThreshold}, in below {scaleInThreshold}"),
                Column.of("Fixed size", "elastic.fixedSize").orElse("no"),
                Column.of("Schedules", "elastic.schedules"),
                Column.of(
                        "Rollout", "elastic.rollout", "{mode}, max surge {maxSurge}, max unavailable {maxUnavailable}"),
                Column.of(
                        "This rollout",
                        "elastic.rolloutOverride",
                        "{mode}, max surge {maxSurge}, max unavailable {maxUnavailable}, canary {canary}"),
                Column.of("Release command", "elastic.releaseCommand"),
                Column.of("Last release", "elastic.release", "{since:date}: {message}"),
                Column.of(
                        "Timeouts",
                        "elastic",
                        "start-up {startupTimeoutSeconds} s, unhealthy {unhealthyTimeoutSeconds} s,"
                                + " drain {drainSeconds} s, shutdown {shutdownSeconds} s"),
                Column.of("Health path", "elastic.healthPath"),
                Column.of(
                        "Health check",
                        "elastic",
                        "every {healthIntervalSeconds} s, time-out {healthTimeoutSeconds} s[, host {healthHost}]"),
                Column.text("Sessions", "{elastic.stickySessions:sticky/}"),
                Column.text("HTTP/2", "{elastic.http2:to the instances/}"),
                Column.text("Compression", "{elastic.compression:gzip/}"),
                Column.text("Access log", "{elastic.accessLog:on/}"),
                Column.of("Masquerade", "elastic.masquerade"),
                Column.of("Size changes", "elastic.decisions", "{at:date} from {from} to {to}: {why}"));
    }
}
