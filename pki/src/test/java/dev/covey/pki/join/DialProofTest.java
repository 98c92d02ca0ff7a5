package dev.covey.pki.join;

import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DialProofTest {

    private final DialProof proof = DialProof.generate(RANDOM);
    private final byte[] challenge = RANDOM.bytes(DialProof.BYTES);

    private static byte[] answerOf(DialProof proof, byte[] sent) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        proof.answer(new ByteArrayInputStream(sent), out);
        return out.toByteArray();
    }

    private boolean trusted(byte[] answer) throws IOException {
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        boolean trusted = proof.verifyPeer(new ByteArrayInputStream(answer), sent, challenge);
        assertThat(sent.toByteArray()).isEqualTo(challenge);
        return trusted;
    }

    @Test
    void aProofWithTheNonceIsAccepted() throws IOException {
        DialProof sent = DialProof.parse(proof.text());
        assertThat(trusted(answerOf(sent, challenge))).isTrue();
    }

    @Test
    void aProofWithoutTheNonceIsRejected() throws IOException {
        assertThat(trusted(answerOf(DialProof.generate(RANDOM), challenge))).isFalse();
        assertThat(trusted(answerOf(proof, RANDOM.bytes(DialProof.BYTES)))).isFalse();
        assertThat(trusted(challenge)).as("an echo").isFalse();
        assertThat(trusted(new byte[0])).isFalse();
        assertThat(trusted(Arrays.copyOf(answerOf(proof, challenge), 31))).isFalse();
        assertThat(trusted("SSH-2.0-OpenSSH_9.2p1 Debian-2+deb12u3\r\n".getBytes(StandardCharsets.US_ASCII)))
                .isFalse();
    }

    @Test
    void aMalformedChallengeGetsNoResponse() throws IOException {
        assertThat(answerOf(proof, new byte[0])).isEmpty();
        assertThat(answerOf(proof, new byte[DialProof.BYTES - 1])).isEmpty();
        assertThat(proof).hasToString("•••");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "AAAA",
                "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
                "!AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
            })
    void aMalformedNonceIsRefused(String text) {
        assertThatThrownBy(() -> DialProof.parse(text)).isInstanceOf(ProblemException.class);
    }
}
