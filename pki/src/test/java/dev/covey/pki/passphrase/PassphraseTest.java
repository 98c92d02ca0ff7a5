package dev.covey.pki.passphrase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is written can be read with the passphrase, and only if it is all there, unchanged. */
class PassphraseTest {

    private static final RandomSource RANDOM = RandomSource.of(new SecureRandom());
    private static final String PHRASE = "öfters ein Bügeleisen";
    private static final int SEGMENT = PassphraseCipher.SEGMENT;

    private static byte[] written(byte[] plain, boolean complete) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        OutputStream out = PassphraseCipher.encrypt(file, PHRASE, RANDOM);
        out.write(plain);
        if (complete) {
            out.close();
        }
        return file.toByteArray();
    }

    private static byte[] read(byte[] file, String phrase) throws IOException {
        return PassphraseCipher.decrypt(new ByteArrayInputStream(file), phrase).readAllBytes();
    }

    private static byte[] content(int length) {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);
        return content;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_479, 65_480, 65_481, 65_535, 65_536, 65_537, 200_000})
    void contentSurvivesEncryptionAndDecryption(int length) throws IOException {
        byte[] content = content(length);
        byte[] file = written(content, true);
        assertThat(read(file, PHRASE)).isEqualTo(content);
        assertThat(read(file, "o\u0308fters ein Bu\u0308geleisen")).isEqualTo(content);
    }

    @Test
    void anotherPassphraseIsRefused() throws IOException {
        byte[] file = written(content(100), true);
        assertThatThrownBy(() -> read(file, PHRASE + " "))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("The passphrase does not match");
    }

    @Test
    void aFlippedBitIsDetected() throws IOException {
        byte[] file = written(content(70_000), true);
        Random random = new Random(7);
        for (int i = 0; i < 12; i++) {
            byte[] damaged = file.clone();
            damaged[random.nextInt(file.length)] ^= (byte) (1 << random.nextInt(8));
            assertThatThrownBy(() -> read(damaged, PHRASE)).isInstanceOfAny(IOException.class, ProblemException.class);
        }
    }

    /** Also exactly between two chunks, where each that is left is sound. */
    @Test
    void truncationIsDetected() throws IOException {
        byte[] file = written(content(3 * SEGMENT), true);
        int head = PassphraseCipher.HEAD;
        for (int length :
                new int[] {0, head - 1, head, head + 40, head + SEGMENT, head + 3 * SEGMENT, file.length - 1}) {
            byte[] cut = Arrays.copyOf(file, length);
            assertThatThrownBy(() -> read(cut, PHRASE))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cut short");
        }
        byte[] unfinished = written(content(3 * SEGMENT), false);
        assertThatThrownBy(() -> read(unfinished, PHRASE)).hasMessageContaining("cut short");
    }

    @Test
    void reorderedChunksAreDetected() throws IOException {
        byte[] file = written(content(3 * SEGMENT), true);
        byte[] swapped = file.clone();
        int head = PassphraseCipher.HEAD + SEGMENT;
        System.arraycopy(file, head, swapped, head + SEGMENT, SEGMENT);
        System.arraycopy(file, head + SEGMENT, swapped, head, SEGMENT);
        assertThatThrownBy(() -> read(swapped, PHRASE)).isInstanceOf(IOException.class);
    }

    @Test
    void aForgedHeaderCannotDemandUnboundedMemory() throws IOException {
        byte[] file = written(content(1), true);
        file[0] = 0x7f;
        assertThatThrownBy(() -> read(file, PHRASE)).isInstanceOf(ProblemException.class);
    }
}
