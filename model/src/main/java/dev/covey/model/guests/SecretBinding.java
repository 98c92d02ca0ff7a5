package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import java.util.List;

/**
 * One version of a secret, as a variable or a file of a container. It holds a copy of the value, so a roll-back
 * restores the value together with the template. An old value disappears with its last consumer (decision 53).
 *
 * @param target the name of a variable, or the absolute path of a file
 * @param secret its id
 * @param value sealed for the secret's row
 */
public record SecretBinding(String target, String secret, int version, SealedSecret value) {

    private static final int MAX_BINDINGS = 32;

    /** A controller writes 20 instances in one transaction. This is about 48 KiB before sealing. */
    private static final int MAX_SEALED_LENGTH = 66 * 1024;

    public SecretBinding {
        FieldChecks.id("secrets", secret);
        boolean file = target.length() <= 255
                && target.matches("(/[A-Za-z0-9_.@+-]+)+")
                && !(target + "/").matches(".*/\\.\\.?/.*|/(proc|sys|dev)/.*");
        FieldChecks.require(
                file || target.matches("[A-Za-z_][A-Za-z0-9_]{0,127}"),
                "secrets",
                "must name variables such as DB_PASSWORD, or files such as /run/secrets/key outside /proc, /sys"
                        + " and /dev.");
    }

    /** Returns whether the container gets a file instead of a variable. */
    public boolean isFile() {
        return target.startsWith("/");
    }

    /** Returns whether {@code wanted} has a newer value of a secret that {@code present} uses. */
    public static boolean isRotated(InstanceSpec present, InstanceSpec wanted) {
        return present.setting().secrets().stream()
                .anyMatch(old -> wanted.setting().secrets().stream()
                        .anyMatch(next -> next.secret.equals(old.secret) && next.version > old.version));
    }

    /** Checks the bindings of one container. */
    static void check(List<SecretBinding> all) {
        FieldChecks.maxCount("secrets", all.size(), MAX_BINDINGS);
        FieldChecks.require(
                all.stream().mapToInt(each -> each.value.box().length()).sum() <= MAX_SEALED_LENGTH,
                "secrets",
                "must have at most 48 KiB together in one instance.");
        for (SecretBinding each : all) {
            FieldChecks.require(
                    all.stream().noneMatch(other -> other.target.startsWith(each.target + "/")),
                    "secrets",
                    "cannot use %s as both a file and a directory.".formatted(each.target));
        }
    }
}
