package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Optional;

/**
 * The token of an imported subscription URL, with the id of the panel that the requested URL belongs to. Its
 * {@link #text} is used in place of a subscription token, so a node handles imported subscription URLs with the same
 * code as Covey's own.
 */
public record OldToken(String panel, String token) {
    /** Reads the result of {@link #text}; empty for Covey's own tokens. */
    public static Optional<OldToken> parse(String text) {
        int at = text.indexOf('\n');
        return at < 0 ? Optional.empty() : Optional.of(new OldToken(text.substring(0, at), text.substring(at + 1)));
    }

    /** Returns a text that no path of a request can hold. */
    public String text() {
        return panel + '\n' + token;
    }

    /**
     * Returns the user whom the panel would have served, unless the subscription URL was revoked or retired since.
     *
     * @throws dev.covey.model.ProblemException if a secret cannot be unsealed
     */
    public Optional<Resource<UserSpec, UserStatus>> user(Resources resources, SecretUnsealer unsealer, Instant now) {
        return resources
                .get(VpnKinds.PANEL, panel)
                .filter(found -> found.spec().enabled())
                .flatMap(found -> {
                    var index = new PanelIndex(resources, found, unsealer);
                    return holder(index, LinkIdentity.TOKEN + token, Instant.MAX, unsealer)
                            .or(() -> unsealer.open(
                                            found.key().specRow(), found.spec().signingSecrets())
                                    .lines()
                                    .flatMap(secret ->
                                            SignedToken.verify(
                                                    token, secret, found.spec().software(), now)
                                                    .stream())
                                    .findFirst()
                                    .flatMap(signed -> holder(index, signed.term(), signed.issuedAt(), unsealer)));
                });
    }

    private static Optional<Resource<UserSpec, UserStatus>> holder(
            PanelIndex index, String term, Instant issuedAt, SecretUnsealer unsealer) {
        return index.find(term).stream()
                .filter(user -> {
                    LinkIdentity link = LinkIdentity.of(user, unsealer);
                    return link.terms().contains(term)
                            && link.notBefore().filter(issuedAt::isBefore).isEmpty();
                })
                .findFirst();
    }

    @Override
    public String toString() {
        return "OldToken[" + panel + "]";
    }
}
