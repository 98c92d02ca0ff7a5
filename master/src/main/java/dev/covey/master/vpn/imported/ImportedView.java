package dev.covey.master.vpn.imported;

import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a user keeps from another panel.
 *
 * @param panel The panel's name.
 * @param id Identifies the user in the panel.
 * @param usedBytes What the panel had counted at the last import.
 * @param link Whether imported subscription URLs work.
 * @param secrets The number of imported secrets that work.
 * @param linkInUse Whether an imported subscription URL works and was fetched in the last seven days.
 * @param secretInUse Whether an imported secret works and had traffic in the last seven days.
 * @param linkUsedAt When an imported subscription URL was last fetched, to within six hours.
 * @param secretUsedAt When an imported secret last had traffic, to within six hours.
 */
public record ImportedView(
        String panel,
        String id,
        long usedBytes,
        boolean link,
        int secrets,
        boolean linkInUse,
        boolean secretInUse,
        @OmittedIfEmpty Optional<Instant> linkUsedAt,
        @OmittedIfEmpty Optional<Instant> secretUsedAt) {
    private static final Duration RECENT = Duration.ofDays(7);

    /** Builds the view; empty for a user who was not imported. */
    public static Optional<ImportedView> of(UserSpec user, ViewContext context) {
        return user.imported().map(account -> {
            StoreView view = context.resources().view();
            Optional<Instant> link = ImportedUse.LINK.last(view, user);
            Optional<Instant> secret = ImportedUse.SECRET.last(view, user);
            Stream.of(link, secret).flatMap(Optional::stream).forEach(used -> context.changesAt(used.plus(RECENT)));
            Instant since = context.live().time().instant().minus(RECENT);
            return new ImportedView(
                    context.name(VpnKinds.PANEL, account.panel()),
                    account.id(),
                    account.upBytes() + account.downBytes(),
                    account.link().count() > 0,
                    account.secrets().count(),
                    account.link().count() > 0 && link.filter(since::isBefore).isPresent(),
                    account.secrets().count() > 0
                            && secret.filter(since::isBefore).isPresent(),
                    link,
                    secret);
        });
    }
}
