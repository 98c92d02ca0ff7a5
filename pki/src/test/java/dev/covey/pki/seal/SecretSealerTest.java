package dev.covey.pki.seal;

import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.SealedSecret;
import dev.covey.pki.ProblemAssertions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretSealerTest {

    private static final String PLACE = "r/user/u1#credential";

    private final SealKeys keys = SealKeys.generate(RANDOM);
    private final SecretSealer sealer = new SecretSealer(keys, RANDOM);

    @Test
    void aSealedSecretOpensOnlyInItsOwnContext() {
        SealedSecret box = sealer.seal(PLACE, "secret");
        assertThat(sealer.openText(PLACE, box)).isEqualTo("secret");
        assertThat(ProblemAssertions.code(() -> sealer.open("r/user/u2#credential", box)))
                .isEqualTo("seal_broken");
        assertThat(sealer.seal(PLACE, "secret")).isNotEqualTo(box);
        assertThat(box.toString()).doesNotContain(box.box());
    }

    @Test
    void otherKeysDoNotOpenASealedSecret() {
        SealedSecret box = sealer.seal(PLACE, "secret");
        SecretSealer other = new SecretSealer(SealKeys.generate(RANDOM), RANDOM);
        assertThat(ProblemAssertions.code(() -> other.open(PLACE, box))).isEqualTo("seal_broken");
    }

    @Test
    void anyModifiedCiphertextIsRefused() {
        byte[] box = Base64.getUrlDecoder().decode(sealer.seal(PLACE, "secret").box());
        for (int i = 0; i < box.length; i++) {
            byte[] broken = box.clone();
            broken[i] ^= 1;
            SealedSecret sealed = new SealedSecret(Base64.getUrlEncoder().encodeToString(broken));
            assertThat(ProblemAssertions.code(() -> sealer.open(PLACE, sealed))).isEqualTo("seal_broken");
        }
        for (String text : List.of("", "A", "!!!", "A".repeat(1_000_000))) {
            assertThat(ProblemAssertions.code(() -> sealer.open(PLACE, new SealedSecret(text))))
                    .isEqualTo("seal_broken");
        }
    }

    @Test
    void oldCiphertextsStillOpenAfterAKeyRotation() {
        SealedSecret old = sealer.seal(PLACE, "secret");
        SealKeys.SealKey key = SealKeys.SealKey.generate(RANDOM);
        SealedSecret meanwhile = new SecretSealer(keys.with(key), RANDOM).seal(PLACE, "secret");
        assertThat(sealer.openText(PLACE, meanwhile)).isEqualTo("secret");
        SecretSealer next = new SecretSealer(keys.with(key).encryptingWith(key).retiredAt(7), RANDOM);
        assertThat(next.openText(PLACE, old)).isEqualTo("secret");
        SealedSecret again = next.seal(PLACE, next.open(PLACE, old));
        assertThat(next.openText(PLACE, again)).isEqualTo("secret");
        assertThat(ProblemAssertions.code(() -> sealer.open(PLACE, again))).isEqualTo("seal_broken");
    }

    @Test
    void takingAnotherMastersKeysLosesNone() {
        SealKeys.SealKey unused = SealKeys.SealKey.generate(RANDOM);
        SealKeys other = keys.with(SealKeys.SealKey.generate(RANDOM));
        SealKeys taken = keys.with(unused).replacedBy(other);
        assertThat(taken.version()).isEqualTo(other.version());
        assertThat(taken.named(unused.id())).isPresent();
    }

    @Test
    void keysSurviveARoundTripAndToStringHidesThem() {
        SealKeys two = keys.with(SealKeys.SealKey.generate(RANDOM)).retiredAt(7);
        assertThat(SealKeys.parse("other text\n" + two.pem())).isEqualTo(two);
        String secret =
                Base64.getEncoder().encodeToString(keys.current().secret().getEncoded());
        assertThat(two.toString()).doesNotContain(secret.substring(0, 12));
        for (String text : List.of("", keys.pem() + keys.pem(), keys.pem().substring(40))) {
            assertThat(ProblemAssertions.code(() -> SealKeys.parse(text))).isEqualTo("seal_keys_unreadable");
        }
    }

    @Test
    void anOversizedSecretIsAnIllegalArgument() {
        assertThatThrownBy(() -> sealer.seal(PLACE, new byte[SecretSealer.MAX_BYTES + 1]))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
