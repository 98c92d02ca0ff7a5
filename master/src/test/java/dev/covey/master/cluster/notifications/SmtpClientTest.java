package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.covey.master.platform.outbound.UnsteadyServer;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.MailSettings;
import dev.covey.model.cluster.MailSettings.Security;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class SmtpClientTest {

    private static final String CODE = "12345678";
    private static final String PASSWORD = "correct horse";
    private static final EmailMessage LETTER = new EmailMessage(
            "swap-1",
            Instant.parse("2030-01-02T03:04:05Z"),
            "Straße\r\nBcc: all@example.org",
            "Grüße\n.\nQUIT",
            Optional.empty());

    private FakeMailServer server = new FakeMailServer("127.0.0.1");

    private Optional<MailSettings.OauthApplication> oauth = Optional.empty();

    @AfterEach
    void stop() {
        server.close();
    }

    private MailSettings settings(Security security, String... to) {
        return new MailSettings(
                "127.0.0.1",
                server.port(),
                security,
                "covey",
                Optional.of(ResourceSeeder.sealed(PASSWORD)),
                "covey@example.org",
                List.of(to),
                oauth);
    }

    private String send(Security security, String... to) throws Exception {
        return new SmtpClient(server.trust()).send(settings(security, to), PASSWORD, LETTER, CODE);
    }

    private String refusal() {
        ProblemException refused = catchThrowableOfType(
                ProblemException.class, () -> send(Security.STARTTLS, "ops@example.org", "eve@example.org"));
        assertThat(refused.problem().code()).isEqualTo("mail_failed");
        assertThat(server.taken).isEmpty();
        return refused.problem().message();
    }

    @Test
    void anEmailArrivesIntactWithoutInjectedHeadersOrRecipients() throws Exception {
        assertThat(send(Security.STARTTLS, "ops@example.org")).isEqualTo("250 2.0.0 queued as 7");

        String message = server.taken.take();
        assertThat(message)
                .contains("Message-ID: <swap-1@example.org>", "Auto-Submitted: auto-generated")
                .contains("Date: Wed, 2 Jan 2030")
                .contains("Subject: =?UTF-8?")
                .doesNotContain("\nBcc:");
        assertThat(server.heard)
                .contains("MAIL FROM:<covey@example.org>", "RCPT TO:<ops@example.org>")
                .noneMatch(line -> line.contains("all@"));
        assertThat(server.heard.indexOf("STARTTLS")).isLessThan(indexOf("AUTH")).isLessThan(indexOf("MAIL"));
    }

    private int indexOf(String beginning) {
        return server.heard.indexOf(server.heard.stream()
                .filter(l -> l.startsWith(beginning))
                .findFirst()
                .orElseThrow());
    }

    @Test
    void aFailedLoginIsReportedWithoutThePassword() {
        server.answers.put("AUTH", "535 5.7.8 '" + PASSWORD + "' is wrong");
        assertThat(refusal()).contains("let 'covey' log in", "5.7.8").doesNotContain(PASSWORD);
    }

    @Test
    void aServerThatOffersOnlyOauthGetsAToken() throws Exception {
        server.mechanisms = "XOAUTH2";
        assertThat(refusal()).contains("--oauth-url");
        try (var provider = new UnsteadyServer(Json.utf8("{\"access_token\": \"token-7\"}"))) {
            oauth = Optional.of(new MailSettings.OauthApplication(provider.listen() + "token", "app"));
            provider.refusing(401, "", "{\"error_description\": \"AADSTS7000215: '%s' is wrong\"}".formatted(PASSWORD));
            assertThat(refusal()).contains("AADSTS7000215").doesNotContain(PASSWORD);
            provider.refusing(503, "", "");
            assertThat(send(Security.STARTTLS, "ops@example.org")).startsWith("250");
            assertThat(provider.bodies.getLast())
                    .contains("grant_type=client_credentials&client_id=app&client_secret=correct+horse&");
        }
        assertThat(server.heard)
                .contains("AUTH XOAUTH2 "
                        + Base64.getEncoder().encodeToString(Json.utf8("user=covey\1auth=Bearer token-7\1\1")));
    }

    @Test
    void aRejectedMessageIsReportedWithoutItsConfirmationCode() {
        server.answers.put("DATA", "554 5.7.1 no numbers like " + CODE);
        assertThat(refusal()).contains("554 5.7.1 no numbers like •••").doesNotContain(CODE);
    }

    @Test
    void aRefusedRecipientDoesNotBlockTheOthers() throws Exception {
        server.answers.put("RCPT TO:<eve@", "550 5.1.1 no such user");
        assertThat(send(Security.STARTTLS, "ops@example.org", "eve@example.org"))
                .contains("sent to ops@example.org only", "5.1.1 no such user");
        server.taken.take();

        server.answers.put("RCPT", "550 5.7.1 not from you");
        assertThat(refusal()).contains("not from you");
    }

    @Test
    void noCredentialsAreSentToAServerWithAWrongCertificate() {
        server.close();
        server = new FakeMailServer("127.0.0.2");
        assertThat(refusal()).contains("certificate");

        ProblemException unknown = catchThrowableOfType(
                ProblemException.class,
                () -> SmtpClient.trustingPublicAuthorities()
                        .send(settings(Security.STARTTLS, "ops@example.org"), PASSWORD, LETTER, CODE));
        assertThat(unknown.problem().message()).contains("certificate");
        assertThat(server.heard).noneMatch(line -> line.startsWith("AUTH"));
    }

    @Test
    void noCredentialsAreSentIfStartTlsIsStripped() {
        server.answers.put("EHLO", "250 AUTH PLAIN LOGIN");
        assertThat(refusal()).contains("STARTTLS");
        assertThat(server.heard).noneMatch(line -> line.startsWith("AUTH"));
    }

    @Test
    void anUnreachableServerIsNamed() {
        server.close();
        assertThat(refusal()).contains("127.0.0.1:" + server.port(), "to accept a connection");
    }
}
