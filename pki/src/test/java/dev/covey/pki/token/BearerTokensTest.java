package dev.covey.pki.token;

import static dev.covey.pki.TestTrust.RANDOM;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BearerTokensTest {

    private final BearerTokens tokens = new BearerTokens(RANDOM);

    @Test
    void anApiTokenIsRecognizedByItsFormatAndChecksum() {
        String token = tokens.api();
        assertThat(token).matches("covey_[0-9A-Za-z]{38}");
        assertThat(BearerTokens.isApi(token)).isTrue();
        for (int i = 0; i < token.length(); i++) {
            char other = token.charAt(i) == 'x' ? 'y' : 'x';
            String broken = token.substring(0, i) + other + token.substring(i + 1);
            assertThat(BearerTokens.isApi(broken)).isFalse();
        }
        for (String text : List.of("", "covey_", token + "a", " " + token, "covey1-abc")) {
            assertThat(BearerTokens.isApi(text)).isFalse();
        }
    }

    @Test
    void tokensAreDistinctAndSafeInUrls() {
        Set<String> made = new HashSet<>();
        for (int i = 0; i < 200; i++) {
            made.add(tokens.session());
            made.add(tokens.subscription());
            made.add(tokens.api());
        }
        assertThat(made).hasSize(600).allMatch(token -> token.matches("[0-9A-Za-z_]+"));
    }

    @Test
    void tokenTypesAreDistinguished() {
        assertThat(BearerTokens.isSession(tokens.session())).isTrue();
        assertThat(BearerTokens.isSubscription(tokens.subscription())).isTrue();
        assertThat(BearerTokens.isSession(tokens.subscription())).isFalse();
        assertThat(BearerTokens.isSubscription("../../etc/passwd--------")).isFalse();
    }

    @Test
    void aTokensHashIsAStableHexDigest() {
        String token = tokens.api();
        assertThat(BearerTokens.hash(token)).matches("[0-9a-f]{64}").isEqualTo(BearerTokens.hash(token));
    }
}
