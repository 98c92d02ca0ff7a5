package dev.covey.master.cluster.certificates.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.platform.outbound.UnsteadyServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

@Timeout(60)
final class RetryingProviderTest {

    @Test
    void passingFaultsAreRepeatedAndALongPauseEndsWithTheServersExplanation() throws Exception {
        try (var server = new UnsteadyServer(new byte[1])) {
            String limited =
                    "{\"type\": \"urn:ietf:params:acme:error:rateLimited\", \"detail\": \"too many new orders\"}";
            // Java's client repeats a GET once by itself.
            server.refusing(503, "", "")
                    .hangingUp()
                    .hangingUp()
                    .refusing(429, "1", limited)
                    .refusing(429, "3600", limited);
            var session = new Session(server.listen(), new RetryingProvider(new GenericAcmeProvider()));
            assertThatThrownBy(session::getMetadata)
                    .isInstanceOf(AcmeRateLimitedException.class)
                    .hasMessageContaining("too many new orders");
            assertThat(server.targets).hasSize(5);
        }
    }
}
