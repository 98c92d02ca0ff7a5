package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class MailTest {
    private static final String CLUSTER = "/v1/clusters/self";
    private static final String MAIL = CLUSTER + "/mail";
    private static final String SECRET = "correct horse";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private final FakeMailServer server = new FakeMailServer("127.0.0.1");

    @AfterEach
    void stop() {
        fixture.close();
        server.close();
    }

    /** Through a server on this machine, with more fields. */
    private String settings(String more) {
        return """
        {"server":"127.0.0.1","port":%d,"security":"none","from":"covey@example.org",
         "to":["ops@example.org"]%s}\
        """.formatted(server.port(), more);
    }

    private String login(String password) {
        return settings(",\"user\":\"covey\"" + password);
    }

    private static String password(String password) {
        return ",\"password\":\"" + password + "\"";
    }

    @Test
    void aTestEmailArrivesAndTheServersReplyIsShown() throws InterruptedException {
        assertThat(root.post(MAIL + ":test", "").code()).isEqualTo("no_mail");
        assertThat(root.put(MAIL, settings("")).json().at("/mail/to/0").asString())
                .isEqualTo("ops@example.org");

        TestApiClient.Answer sent = root.post(MAIL + ":test", "");
        assertThat(sent.json().path("answer").asString()).isEqualTo("250 2.0.0 queued as 7");
        assertThat(server.taken.take()).contains("To: ops@example.org", "root@m1 asked");

        server.answers.put("MAIL", "550 5.7.1 go away");
        TestApiClient.Answer refused = root.post(MAIL + ":test", "");
        assertThat(refused.code()).isEqualTo("mail_failed");
        assertThat(refused.text()).contains("go away");

        assertThat(root.delete(MAIL).status()).isEqualTo(204);
        assertThat(root.get(CLUSTER).json().has("mail")).isFalse();
    }

    @Test
    void aPasswordIsNeverShownOrSentToAnotherServer() {
        assertThat(root.put(MAIL, login("")).status()).isEqualTo(400);
        assertThat(root.put(MAIL, login(password(SECRET))).text()).doesNotContain(SECRET);
        assertThat(root.put(MAIL, login("")).status()).as("it is kept").isEqualTo(200);
        assertThat(root.get(CLUSTER).text() + root.get("/v1/audit").text())
                .contains("covey@example.org")
                .doesNotContain(SECRET);

        String elsewhere = login("").replace("127.0.0.1", "127.0.0.2");
        TestApiClient.Answer refused = root.put(MAIL, elsewhere);
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("password");
    }

    @Test
    void plaintextLoginsAndHeaderInjectionAreRefused() {
        String good = settings("");
        for (String bad : new String[] {
            good.replace("127.0.0.1", "mail.example.org"),
            good.replace("ops@example.org", "ops@example.org\\r\\nBcc: eve@example.org"),
            good.replace("ops@example.org", "<ops@example.org> SIZE=1"),
            good.replace("covey@example.org", "covey"),
            good.replace("[\"ops@example.org\"]", "[]"),
            login(password("a\\r\\nb"))
        }) {
            assertThat(root.put(MAIL, bad).status()).as(bad).isEqualTo(400);
        }
        assertThat(root.get(CLUSTER).json().has("mail")).isFalse();
    }

    @Test
    void aViewerCannotChangeOrTestMailSettings() {
        String token = root.post("/v1/tokens", "{\"name\":\"ci\",\"role\":\"viewer\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient viewer = fixture.caller().with("Authorization", "Bearer " + token);
        assertThat(viewer.put(MAIL, settings("")).status()).isEqualTo(403);
        assertThat(viewer.post(MAIL + ":test", "").status()).isEqualTo(403);
    }
}
