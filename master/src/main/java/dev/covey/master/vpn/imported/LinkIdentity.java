package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.model.vpn.PanelSpec;
import dev.covey.model.vpn.UserSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values that identify a user in imported subscription URLs. Texts are compared exactly.
 *
 * @param token The token, if the panel stored it.
 * @param name The name in signed tokens.
 * @param number The number in signed tokens.
 * @param notBefore Signed tokens that were issued earlier are refused.
 */
@StoredAt("sealed/imported-url")
public record LinkIdentity(
        @OmittedIfEmpty Optional<String> token,
        @OmittedIfEmpty Optional<String> name,
        @OmittedIfEmpty Optional<Long> number,
        @OmittedIfEmpty Optional<Instant> notBefore) {
    static final LinkIdentity NONE =
            new LinkIdentity(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    static final String TOKEN = "token ";
    static final String NAME = "name ";
    static final String NUMBER = "number ";

    public LinkIdentity {
        token.ifPresent(text -> FieldChecks.require(
                !text.isEmpty() && text.length() <= 256, "token", "must have 1 to 256 characters."));
        name.ifPresent(text -> FieldChecks.text("name", text, 1, 256));
    }

    static LinkIdentity of(Resource<UserSpec, ?> user, SecretUnsealer unsealer) {
        return user.spec()
                .imported()
                .flatMap(account -> account.link().sealed())
                .map(box -> StoredJson.read(Json.utf8(unsealer.open(user.key().specRow(), box)), LinkIdentity.class))
                .orElse(NONE);
    }

    /** Drops the fields that the subscription URLs of this panel software never contain. */
    LinkIdentity usedBy(PanelSpec.Software software) {
        return new LinkIdentity(
                token,
                name.filter(_ -> software != PanelSpec.Software.XUI),
                number.filter(_ -> software == PanelSpec.Software.PASARGUARD),
                notBefore);
    }

    /** Returns the terms under which the {@link PanelIndex} has the user. */
    List<String> terms() {
        return Stream.of(token.map(TOKEN::concat), name.map(NAME::concat), number.map(each -> NUMBER + each))
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public String toString() {
        return "LinkIdentity[redacted]";
    }
}
