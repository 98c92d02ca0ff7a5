package dev.covey.pki.wrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.pki.ProblemAssertions;
import dev.covey.pki.x509.P256Key;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyWrapTest {

    private static final byte[] SECRET = {1, 2, 3};

    private final P256Key node = P256Key.generate();

    @Test
    void onlyTheRecipientCanUnwrapASecret() {
        byte[] box = KeyWrap.wrap(SECRET, node.publicKey(), "seal keys");
        assertThat(KeyWrap.unwrap(box, node, "seal keys")).isEqualTo(SECRET);
        assertThat(ProblemAssertions.code(() -> KeyWrap.unwrap(box, P256Key.generate(), "seal keys")))
                .isEqualTo("wrapped_key_unreadable");
        assertThat(ProblemAssertions.code(() -> KeyWrap.unwrap(box, node, "authority key")))
                .isEqualTo("wrapped_key_unreadable");
    }

    @Test
    void wrappingASecretTwiceGivesDifferentCiphertexts() {
        assertThat(KeyWrap.wrap(SECRET, node.publicKey(), "x"))
                .isNotEqualTo(KeyWrap.wrap(SECRET, node.publicKey(), "x"));
    }

    @Test
    void anyModifiedCiphertextIsRefused() {
        byte[] box = KeyWrap.wrap(SECRET, node.publicKey(), "x");
        for (int i = 0; i < box.length; i++) {
            byte[] broken = box.clone();
            broken[i] ^= 1;
            assertThat(ProblemAssertions.code(() -> KeyWrap.unwrap(broken, node, "x")))
                    .isEqualTo("wrapped_key_unreadable");
        }
        for (int length = 0; length < box.length; length++) {
            byte[] shorter = Arrays.copyOf(box, length);
            assertThat(ProblemAssertions.code(() -> KeyWrap.unwrap(shorter, node, "x")))
                    .isEqualTo("wrapped_key_unreadable");
        }
    }

    @Test
    void randomBytesAreRefused() {
        Random random = new Random(11);
        for (int i = 0; i < 500; i++) {
            byte[] noise = new byte[random.nextInt(300)];
            random.nextBytes(noise);
            assertThat(ProblemAssertions.code(() -> KeyWrap.unwrap(noise, node, "x")))
                    .isEqualTo("wrapped_key_unreadable");
        }
    }

    @Test
    void anOversizedSecretIsAnIllegalArgument() {
        byte[] large = new byte[KeyWrap.MAX_BYTES + 1];
        assertThatThrownBy(() -> KeyWrap.wrap(large, node.publicKey(), "x"))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
