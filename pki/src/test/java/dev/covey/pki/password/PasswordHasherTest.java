package dev.covey.pki.password;

import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.covey.pki.ProblemAssertions;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordHasherTest {

    private static final String GOOD = "correct horse 7";

    private final PasswordHasher passwords = new PasswordHasher(RANDOM);

    @Test
    void aHashVerifiesOnlyItsOwnPassword() {
        String stored = passwords.hash(GOOD);
        assertThat(stored).startsWith("$argon2id$v=19$m=19456,t=2,p=1$").doesNotContain(GOOD);
        assertThat(passwords.verify(GOOD, stored)).isTrue();
        assertThat(passwords.verify(GOOD + " ", stored)).isFalse();
        assertThat(passwords.verify("", stored)).isFalse();
        assertThat(passwords.hash(GOOD)).isNotEqualTo(stored);
        assertThat(PasswordHasher.outdated(stored)).isFalse();
    }

    @Test
    void hashesOfTheReferenceImplementationAreUnderstood() {
        String reference =
                "$argon2id$v=19$m=65536,t=2,p=1$c29tZXNhbHQ$" + "CTFhFdXPJO1aFaMaO6Mm5c8y7cJHAph8ArZWb2GRPPc";
        assertThat(passwords.verify("password", reference)).isTrue();
        assertThat(passwords.verify("passwore", reference)).isFalse();
        assertThat(PasswordHasher.outdated(reference)).isTrue();
    }

    @Test
    void passwordsAreUnicodeNormalized() {
        String stored = passwords.hash("pässword-1234");
        assertThat(passwords.verify("pa\u0308ssword-1234", stored)).isTrue();
    }

    @Test
    void theDummyVerificationAlwaysFails() {
        assertThat(passwords.verifyDummy(GOOD)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "secret",
                "$argon2i$v=19$m=19456,t=2,p=1$AAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
                "$argon2id$v=19$m=999999,t=2,p=1$AAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
                "$argon2id$v=19$m=19456,t=99,p=1$AAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
                "$argon2id$v=19$m=19456,t=0,p=1$AAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
                "$argon2id$v=19$m=4,t=2,p=1$AAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
                "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAA",
            })
    void aMalformedOrTooCostlyHashIsRefused(String stored) {
        assertThat(ProblemAssertions.code(() -> passwords.verify(GOOD, stored))).isEqualTo("password_hash_unreadable");
    }

    @Test
    void anOverlongPasswordIsRefusedBeforeItIsHashed() {
        assertThat(ProblemAssertions.code(() -> passwords.verifyDummy("x".repeat(1000))))
                .isEqualTo("invalid");
    }

    @Test
    void hashesInARowReuseTheirMemory() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        // A collection between two hashes may take the memory, so the best of several counts.
        for (int i = 0; i < 4; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            assertThat(passwords.verifyDummy(GOOD)).isFalse();
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isLessThan(1 << 20);
    }

    @Test
    void aGeneratedPasswordIsLongReadableAndValid() {
        String made = PasswordPolicy.generate(RANDOM);
        assertThat(made).matches("([a-hjkmnp-z2-9]{5}-){3}[a-hjkmnp-z2-9]{5}");
        assertThat(made).isNotEqualTo(PasswordPolicy.generate(RANDOM));
        PasswordPolicy.check(made);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "short", "123456789", "aaaaaaaaaaaaaaaa", "ababababababab"})
    void weakPasswordsAreRefusedWithoutRepeatingThem(String weak) {
        var problem = ProblemAssertions.of(() -> PasswordPolicy.check(weak));
        assertThat(problem.code()).isEqualTo("invalid");
        if (!weak.isEmpty()) {
            assertThat(problem.message()).doesNotContain(weak);
        }
        assertThat(ProblemAssertions.code(() -> PasswordPolicy.check("xyz1".repeat(100))))
                .isEqualTo("invalid");
    }
}
