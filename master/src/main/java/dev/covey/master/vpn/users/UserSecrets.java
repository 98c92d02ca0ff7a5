package dev.covey.master.vpn.users;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Key;
import dev.covey.model.SealedSecret;
import dev.covey.pki.keys.UuidGenerator;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;

/**
 * The secrets of one user: the credential of the cores and the token of the subscription. They are made together and
 * revoked together.
 *
 * @param credential sealed UUID
 * @param token sealed subscription token
 * @param hash hex SHA-256 of the token
 */
public record UserSecrets(SealedSecret credential, SealedSecret token, String hash) {

    /** New secrets for a user. */
    public static UserSecrets make(Key user, StoreSealer seals, IdGenerator ids) {
        String token = new BearerTokens(ids::secret).subscription();
        return new UserSecrets(
                seals.seal(user.specRow(), UuidGenerator.generate(ids::secret)),
                seals.seal(user.specRow(), token),
                BearerTokens.hash(token));
    }
}
