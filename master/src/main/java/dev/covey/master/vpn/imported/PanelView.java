package dev.covey.master.vpn.imported;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.PanelSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Another VPN panel whose users were imported.
 *
 * @param enabled Whether nodes answer the imported subscription URLs.
 * @param urls The addresses of the imported subscription URLs, without the token.
 * @param nodes The names of the nodes that serve those URLs.
 * @param certificateExpiresAt From then on, or without a certificate, each node presents its own.
 * @param users The number of imported users.
 * @param links Users whose imported subscription URLs work.
 * @param linksInUse Users who fetched such a URL in the last seven days.
 * @param secrets Users who have imported secrets.
 * @param secretsInUse Users who had traffic with such a secret in the last seven days.
 */
public record PanelView(
        @FlattenedFields ResourceHeader header,
        PanelSpec.Software software,
        boolean enabled,
        List<String> urls,
        List<String> nodes,
        @OmittedIfEmpty Optional<Instant> certificateExpiresAt,
        int users,
        long links,
        long linksInUse,
        long secrets,
        long secretsInUse) {
    /** Builds the view of a stored resource. It reads all users of the panel. */
    public static PanelView of(Resource<?, ?> resource, PanelSpec spec, ViewContext context) {
        List<ImportedView> users = PanelIndex.users(context.resources(), resource.id())
                .flatMap(user -> ImportedView.of(user.spec(), context).stream())
                .toList();
        return new PanelView(
                ResourceHeader.of(resource),
                spec.software(),
                spec.enabled(),
                spec.urls(),
                context.resources().list(CoreKinds.NODE).stream()
                        .filter(spec::answeredBy)
                        .map(Resource::name)
                        .sorted()
                        .toList(),
                spec.certificate().map(PanelSpec.Certificate::expiresAt),
                users.size(),
                users.stream().filter(ImportedView::link).count(),
                users.stream().filter(ImportedView::linkInUse).count(),
                users.stream().filter(user -> user.secrets() > 0).count(),
                users.stream().filter(ImportedView::secretInUse).count());
    }
}
