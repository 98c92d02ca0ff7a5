package dev.covey.pki.password;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OneTimePasswordsTest {
    /** The key of RFC 6238, appendix B. */
    private static final String KEY = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

    @Test
    void theCodesAreThoseOfTheRfc() {
        Map.of(59L, "287082", 1111111109L, "081804", 1234567890L, "005924", 20000000000L, "353130")
                .forEach((seconds, code) -> assertThat(OneTimePasswords.code(KEY, Instant.ofEpochSecond(seconds)))
                        .isEqualTo(code));
    }

    @Test
    void aCodeIsAcceptedOneStepEarlyOrLateAndNotAfterItsStepIsUsed() {
        assertThat(OneTimePasswords.verify(KEY, "287 082", Instant.ofEpochSecond(29), 0))
                .hasValue(1);
        assertThat(OneTimePasswords.verify(KEY, "287082", Instant.ofEpochSecond(89), 0))
                .hasValue(1);
        assertThat(OneTimePasswords.verify(KEY, "287082", Instant.ofEpochSecond(90), 0))
                .isEmpty();
        assertThat(OneTimePasswords.verify(KEY, "287082", Instant.ofEpochSecond(59), 1))
                .isEmpty();
    }
}
