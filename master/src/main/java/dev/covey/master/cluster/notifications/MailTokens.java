package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.master.platform.outbound.OutboundRequest;
import dev.covey.master.platform.outbound.OutboundResponse;
import dev.covey.master.platform.outbound.OutboundRetries;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import tools.jackson.databind.JsonNode;

/** Gets the token for a login to Microsoft 365's SMTP server, with client credentials (RFC 6749, 4.4). Blocks. */
final class MailTokens {

    private static final String SCOPE = "https://outlook.office365.com/.default";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    private MailTokens() {}

    /** Throws with the provider's explanation, which may quote the secret. */
    static String fetch(MailSettings.OauthApplication application, String secret) throws IOException {
        byte[] form = Json.utf8("grant_type=client_credentials&client_id=%s&client_secret=%s&scope=%s"
                .formatted(encoded(application.clientId()), encoded(secret), encoded(SCOPE)));
        try (OutboundResponse response = OutboundRetries.send(
                () -> new OutboundRequest("POST", URI.create(application.tokenUrl()), OutboundPolicy.ADMINISTRATOR)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .body(form)
                        .send(TIMEOUT)
                        .buffered(MAX_RESPONSE_BYTES))) {
            JsonNode answer = response.json(MAX_RESPONSE_BYTES);
            String token = answer.path("access_token").asString("");
            if (token.isEmpty()) {
                throw new IOException(answer.path("error_description")
                        .asString("its URL gave no token, with HTTP status " + response.status()));
            }
            return token;
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
