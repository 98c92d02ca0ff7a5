package dev.covey.node.unjoined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MachineCodeTest {

    private final AtomicLong nanos = new AtomicLong();
    private final Clock clock = new Clock() {
        @Override
        public long nanos() {
            return nanos.get();
        }

        @Override
        public Instant instant() {
            return Instant.EPOCH;
        }
    };
    private final MachineCode code = new MachineCode(IdGenerator.secure()::secret, clock);

    private String refusal(String given) {
        try {
            code.check(given, InetAddress.getLoopbackAddress());
            return "none";
        } catch (ProblemException e) {
            return e.problem().code();
        }
    }

    @Test
    void theCodeIgnoresCaseAndSeparatorsButNothingElse() {
        assertThat(code.text()).matches("([2-9a-hjkmnp-z]{4}-){3}[2-9a-hjkmnp-z]{4}");
        assertThat(refusal(code.text())).isEqualTo("none");
        assertThat(refusal(" " + code.text().toUpperCase(Locale.ROOT).replace('-', ' ')))
                .isEqualTo("none");
        assertThat(refusal("")).isEqualTo(MachineCode.WRONG);
        assertThat(refusal(code.text().substring(1))).isEqualTo(MachineCode.WRONG);
        assertThat(refusal(code.text() + "2")).isEqualTo(MachineCode.WRONG);
        assertThat(refusal(code.text() + " ".repeat(100_000))).isEqualTo(MachineCode.WRONG);
        assertThat(code.toString()).doesNotContain(code.text());
    }

    @Test
    void fiveWrongCodesLockOutTheirNetworkTemporarily() {
        for (int i = 0; i < 5; i++) {
            assertThat(refusal("wrong")).isEqualTo(MachineCode.WRONG);
        }
        assertThat(refusal(code.text())).isEqualTo(MachineCode.LOCKED);
        nanos.addAndGet(Duration.ofSeconds(29).toNanos());
        assertThat(refusal(code.text())).isEqualTo(MachineCode.LOCKED);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertThat(refusal(code.text())).isEqualTo("none");
    }

    @Test
    void anotherNetworkCannotLockTheOwnerOut() {
        for (int i = 0; i < 200; i++) {
            assertThat(refusal("wrong")).isIn(MachineCode.WRONG, MachineCode.LOCKED);
        }
        assertThatCode(() -> code.check(code.text(), InetAddress.ofLiteral("192.0.2.1")))
                .doesNotThrowAnyException();
    }
}
