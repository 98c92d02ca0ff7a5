package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.pki.password.OneTimePasswords;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Checks the codes of administrators' second factors. Thread-safe.
 *
 * @param time cluster time
 */
public record TotpCodes(StoreSealer seals, InstantSource time) {

    /** Returns a new second factor, if the code shows that the administrator's app has the key. */
    AdminSpec.Totp create(Resource<AdminSpec, NoStatus> admin, String key, String code, List<String> recoveryCodes) {
        FieldChecks.require(OneTimePasswords.isKey(key), "key", "must be 32 characters of base32.");
        return new AdminSpec.Totp(
                seals.seal(admin.key().specRow(), key),
                OneTimePasswords.verify(key, code, time.instant(), 0).orElseThrow(TotpCodes::wrongCode),
                recoveryCodes.stream().map(OneTimePasswords::recoveryHash).toList());
    }

    /** Returns the administrator's second factor with this code or recovery code used up; empty if it is wrong. */
    Optional<AdminSpec.Totp> use(Resource<AdminSpec, NoStatus> admin, String code) {
        AdminSpec.Totp totp = admin.spec().totp().orElseThrow();
        List<String> left = new ArrayList<>(totp.recoveryHashes());
        OptionalLong step = left.remove(OneTimePasswords.recoveryHash(code))
                ? OptionalLong.of(totp.lastStep())
                : OneTimePasswords.verify(
                        seals.open(admin.key().specRow(), totp.key()), code, time.instant(), totp.lastStep());
        return step.stream()
                .mapToObj(used -> new AdminSpec.Totp(totp.key(), used, left))
                .findFirst();
    }

    static ProblemException wrongCode() {
        return new ProblemException(new Problem.Invalid("code", "is wrong, or has been used. Wait for the next one."));
    }
}
