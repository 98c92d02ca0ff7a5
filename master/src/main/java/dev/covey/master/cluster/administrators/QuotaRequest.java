package dev.covey.master.cluster.administrators;

import dev.covey.model.cluster.access.ResellerQuota;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * The parts of a reseller's quota that a request sets.
 *
 * @param maxUsers How many users a reseller may have; 0 for any number.
 * @param maxDataBytes The most traffic of all a reseller's users in a period, and the largest sum of their data limits;
 *     0 for any.
 * @param quotaReset When a period of that traffic ends, such as monthly:15, 30d or never. Default: monthly.
 * @param plans The only plans that a reseller may sell, on those plans' terms; none for any settings.
 */
record QuotaRequest(
        Optional<Integer> maxUsers,
        Optional<Long> maxDataBytes,
        Optional<String> quotaReset,
        Optional<List<String>> plans) {

    ResellerQuota applyTo(ResellerQuota old, Resources resources) {
        return new ResellerQuota(
                maxUsers.orElse(old.maxUsers()),
                maxDataBytes.orElse(old.maxDataBytes()),
                quotaReset.orElse(old.quotaReset()),
                plans.map(names -> names.stream()
                                .filter(name -> !name.isEmpty())
                                .map(name -> resources.find(VpnKinds.PLAN, name).id())
                                .toList())
                        .orElse(old.plans()));
    }
}
