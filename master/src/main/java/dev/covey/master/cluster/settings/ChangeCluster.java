package dev.covey.master.cluster.settings;

import dev.covey.master.cluster.exposure.ExposureChange;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.BrandingSettings;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Changes a cluster; absent fields are unchanged.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 */
public record ChangeCluster(
        String cluster,
        OptionalLong revision,
        Optional<String> name,
        Optional<String> profileTitle,
        Optional<String> supportUrl,
        Optional<String> timeZone,
        Optional<List<String>> guestAllowedNetworks,
        Optional<List<String>> operatorAddresses,
        Optional<Long> electionTimeoutMillis,
        Optional<Long> nodeTimeoutMillis,
        LabelPatch labels,
        ExposureChange exposure,
        UnaryOperator<FailoverSettings> failover,
        UnaryOperator<BrandingSettings> branding,
        UnaryOperator<ShopSettings> shop)
        implements Command {

    private static final Map<String, Function<OwnClusterSpec, Object>> SETTINGS = Map.ofEntries(
            Map.entry("profileTitle", OwnClusterSpec::profileTitle),
            Map.entry("supportUrl", OwnClusterSpec::supportUrl),
            Map.entry("defaultLanguage", own -> own.brandingSettings().defaultLanguage()),
            Map.entry("logo", own -> own.brandingSettings().logo()),
            Map.entry("announcement", own -> own.brandingSettings().announcement()),
            Map.entry("subscriptionHeaders", own -> own.brandingSettings().subscriptionHeaders()),
            Map.entry("shopApi", own -> own.shopSettings().api()),
            Map.entry("expiryReminders", own -> own.shopSettings().reminders()),
            Map.entry("timeZone", OwnClusterSpec::zone),
            Map.entry("guestAllowedNetworks", OwnClusterSpec::guestAllowedNetworks),
            Map.entry("operatorAddresses", OwnClusterSpec::operatorAddresses),
            Map.entry("electionTimeoutMillis", OwnClusterSpec::electionTimeoutMillis),
            Map.entry("nodeTimeoutMillis", OwnClusterSpec::nodeTimeoutMillis),
            Map.entry("subscriptionUrls", own -> own.exposureSettings().subscriptionUrls()),
            Map.entry("subscriptionPort", own -> own.exposureSettings().subscriptionPort()),
            Map.entry("consoleNetworks", own -> own.exposureSettings().consoleNetworks()),
            Map.entry("trustedProxies", own -> own.exposureSettings().trustedProxies()),
            Map.entry("singletonLeaseMillis", own -> own.failoverSettings().singletonLeaseMillis()),
            Map.entry("restartTimeoutMillis", own -> own.failoverSettings().restartTimeoutMillis()),
            Map.entry("shutdownPolicy", own -> own.failoverSettings().shutdownPolicy()));

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        ClusterSpec was = old.spec();
        ClusterSpec spec = switch (was) {
            case OwnClusterSpec own ->
                own.withGuestAllowedNetworks(guestAllowedNetworks.or(own::guestAllowedNetworks))
                        .withSettings(
                                profileTitle.orElse(own.profileTitle()),
                                supportUrl.orElse(own.supportUrl()),
                                electionTimeoutMillis.or(own::electionTimeoutMillis),
                                nodeTimeoutMillis.or(own::nodeTimeoutMillis))
                        .withOperatorAddresses(operatorAddresses.or(own::operatorAddresses))
                        .withTimeZone(timeZone.or(own::timeZone))
                        .withBranding(branding.apply(own.brandingSettings()))
                        .withShop(shop.apply(own.shopSettings()))
                        .withFailover(failover.apply(own.failoverSettings()))
                        .withExposure(exposure.applyTo(own.exposureSettings(), context.resources()));
            default -> was;
        };
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(was) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        return CommandPlan.of(builder, old.key(), "name " + next.name() + changedSettings(was, spec));
    }

    private static String changedSettings(ClusterSpec before, ClusterSpec after) {
        if (!(before instanceof OwnClusterSpec was && after instanceof OwnClusterSpec now)) {
            return "";
        }
        return SETTINGS.entrySet().stream()
                .filter(each ->
                        !each.getValue().apply(was).equals(each.getValue().apply(now)))
                .map(each -> ", changed " + each.getKey())
                .sorted()
                .collect(Collectors.joining());
    }
}
