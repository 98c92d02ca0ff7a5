package dev.covey.master.elastic.openstack;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.elastic.CloudSpec;

/** An OpenStack cloud as the API returns it. */
public record CloudView(
        @FlattenedFields ResourceHeader header,
        String authUrl,
        String region,
        String user,
        String domain,
        String project,
        String network,
        String publicNetwork,
        String dnsZone) {
    /** Builds the view of a stored resource. */
    public static CloudView of(Resource<?, ?> resource, CloudSpec spec) {
        return new CloudView(
                ResourceHeader.of(resource),
                spec.authUrl(),
                spec.region(),
                spec.account().user(),
                spec.account().domain(),
                spec.account().project(),
                spec.network(),
                spec.publicNetwork(),
                spec.dnsZone());
    }
}
